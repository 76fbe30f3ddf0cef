import { plural } from '@peerlab/engine/judging'
import {
  atLeast,
  atMost,
  crash,
  exactly,
  range,
  restart,
  type LabPictures,
  type PictureColumn,
  type PictureRun,
} from '@peerlab/ui/pictures'
import { pictureOf, victimAt, type Victim } from '../views/victim.ts'

const triedPerGroup = 4
const attackMs = 15_000
const restartMs = 70_000

const triedAt = ({ recording }: PictureRun, time: number): NonNullable<Victim['tried']> =>
  victimAt(recording, time).tried ?? []
const tried = (run: PictureRun): NonNullable<Victim['tried']> => triedAt(run, run.time)
const hostile = (run: PictureRun): number => tried(run).filter(({ is }) => is === 'attacker').length
const honest = (run: PictureRun): number => tried(run).filter(({ is }) => is === 'honest').length
const repeats = (run: PictureRun): number =>
  tried(run).length - new Set(tried(run).map(({ endpoint }) => endpoint)).size
const peers = ({ recording, time }: PictureRun): readonly string[] => pictureOf(victimAt(recording, time), true).peers
const captured = (run: PictureRun): number => peers(run).filter((owner) => owner === 'bad').length
const heard = ({ recording, time }: PictureRun): number => victimAt(recording, time).new ?? 0

/** Counts the addresses that are in the same slot as before the restart. */
function unmoved(run: PictureRun): number {
  const before = new Set(triedAt(run, restartMs - 1).map(({ bucket, endpoint }) => `${bucket} ${endpoint}`))
  return tried(run).filter(({ bucket, endpoint }) => before.has(`${bucket} ${endpoint}`)).length
}

/** Counts the honest addresses that were in tried when the attack began, and are gone now. */
function evicted(run: PictureRun): number {
  const kept = new Set(tried(run).map(({ endpoint }) => endpoint))
  const before = triedAt(run, attackMs).filter(({ is }) => is === 'honest')
  return new Set(before.map(({ endpoint }) => endpoint).filter((endpoint) => !kept.has(endpoint))).size
}

const describeOutcome = (run: PictureRun): string =>
  captured(run) < peers(run).length ? '[still has an honest peer](good)' : '[has no honest peer](bad)'

const honestColumn: PictureColumn = { value: 'honest', label: 'honest in tried' }
const hostileColumn: PictureColumn = { value: 'hostile', label: 'attacker’s in tried', tone: 'special' }
const unmovedColumn: PictureColumn = { value: 'unmoved', label: 'in the same slot', tone: 'second' }
const beforeRestart = { strike: 0, duration: 80_000 }
const botnet = { perGroup: 1 }

export const pictures: LabPictures = {
  '05-eclipse': {
    seed: 1,
    parameters: {
      size: 60,
      honest: 12,
      perGroup: 6,
      start: attackMs,
      gather: 30_000,
      round: 60_000,
      trash: 0,
      strike: restartMs,
      reveal: 1,
      duration: 90_000,
    },
    maxEvents: 30_000,
    view: 'truth',
    values: { hostile, honest, repeats, captured, unmoved, evicted, heard },
    goals: {
      honest: atLeast(1),
      repeats: exactly(0),
    },
    caption: (run) =>
      `After a restart, the attacker holds {captured} of ${peers(run).length} outbound connections, so the node ${describeOutcome(run)}.`,
    columns: [hostileColumn, { value: 'captured', label: 'connections captured', tone: 'special', max: 8 }],
    tasks: {
      place: {
        parameters: { ...beforeRestart, size: 37, round: 30_000 },
        caption: (run) =>
          `The attacker keeps reconnecting, and [repeated addresses take ${plural(repeats(run), 'extra slot')}](repeats) in tried.`,
        columns: [honestColumn, { value: 'repeats', label: 'repeated addresses' }],
      },
      groups: {
        goals: { hostile: atMost((run) => run.metric('groups') * triedPerGroup) },
        parameters: { ...beforeRestart, perGroup: 12 },
        caption: (run) =>
          `With 48 addresses in {groups} netgroups, the attacker [takes ${plural(hostile(run), 'slot')}](hostile) in tried.`,
        columns: [honestColumn, hostileColumn],
      },
      secret: {
        seed: 3,
        parameters: { size: 37, start: 200_000, strike: 0 },
        actions: [...crash(restartMs, range(12)), ...restart(restartMs + 1, range(12))],
        caption: (run) =>
          `A new key moves almost every address. After a crash, [{unmoved} of ${tried(run).length} addresses](second) land in the same slot again.`,
        columns: [unmovedColumn],
      },
      restart: {
        goals: { unmoved: atLeast((run) => triedAt(run, restartMs - 1).length) },
        parameters: { gather: 10_000, round: 120_000, duration: restartMs + 10 },
        caption: (run) =>
          `After a restart, [{unmoved} of ${triedAt(run, restartMs - 1).length} tried addresses](unmoved) are still in their slots.`,
        columns: [unmovedColumn],
      },
      dead: {
        goals: { heard: atMost(9) },
        viewProps: { minHeightForNewTable: 0 },
        parameters: { size: 37, strike: 0, start: 300_000, duration: 290_000 },
        actions: crash(0, range(10, 2)),
        caption: (run) =>
          `Ten of the 11 seed addresses are dead. ` +
          `After dialing, the node keeps [${plural(heard(run), 'address', 'addresses')}](heard) in heard, its new table.`,
        columns: [honestColumn, { value: 'heard', label: 'in heard' }],
      },
      test: {
        // A missed goal is orange, like the attacker, so the honest peers have none here.
        goals: { honest: () => true, evicted: atMost(4) },
        parameters: { ...botnet, ...beforeRestart, size: 100 },
        caption: (run) =>
          triedAt(run, attackMs).length === 0
            ? 'The botnet finds [an empty tried table](bad).'
            : `A botnet [forces ${plural(evicted(run), 'eviction')}](evicted) from tried, leaving ${plural(honest(run), 'honest peer')}.`,
        columns: [honestColumn, { value: 'evicted', label: 'evictions by the botnet' }],
      },
      botnet: { parameters: botnet },
      price: { parameters: botnet },
    },
    results: {
      parameters: { deterministicEviction: true, randomSelection: true },
      title: (run) => `Your node keeps ${plural(peers(run).length - captured(run), 'honest peer')} under attack`,
      columns: [
        { value: 'captured', label: 'Connections captured', note: 'after one restart', max: 8 },
        { value: 'hostile', label: 'Attacker’s slots in tried', note: 'with 8 netgroups' },
      ],
    },
  },
}
