/** The UI strings for module 8's views. */

interface RequestRates {
  readonly honest: number
  readonly flood: number
}

const counted = (count: number, noun: string): string =>
  `${count.toLocaleString('en')} ${noun}${count === 1 ? '' : 's'}`

export const floodStrings = {
  name: 'queues',
  describe: (offered: RequestRates, served: RequestRates, waiting: number) =>
    [
      `Each second, the server handles ${served.honest} of ${offered.honest} honest requests`,
      `and ${served.flood} of ${offered.flood} flood requests. Queue length: ${waiting}.`,
    ].join(' '),
  honest: 'honest peers',
  attackers: (count: number) => counted(count, 'attacker'),
  rate: (perSecond: number) => `${counted(perSecond, 'request')}/s`,
  sharedBucket: 'shared bucket',
  buckets: (count: number) => counted(count, 'bucket'),
  queue: 'queue slots',
} as const

export const flowStrings = {
  name: 'flows',
  attacker: 'attacker',
  victim: 'victim',
  reflectors: (count: number) => counted(count, 'reflector'),
  link: 'link limit',
  speed: (kilobytes: number) =>
    `${kilobytes.toLocaleString('en', { maximumFractionDigits: kilobytes < 20 ? 1 : 0 })} kB/s`,
  describe: (sent: string, reflected: string) =>
    `Two flows, with widths proportional to their traffic. The attacker sends ${sent}, and the reflectors send ${reflected} to the victim.`,
} as const

export const scoreStrings = {
  name: 'scores',
  threshold: 'graylisted below',
  attacker: 'attacker',
  honest: 'honest',
  unlucky: 'unlucky',
  score: 'peer score',
  time: 'seconds',
  describe: (threshold: number, attackers: number, honestPeers: number) =>
    [
      `Scores of all peers. Peers at or below ${threshold} are graylisted.`,
      `Graylisted attackers: ${attackers}. Graylisted honest peers: ${honestPeers}.`,
    ].join(' '),
} as const
