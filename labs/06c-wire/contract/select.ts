import { utf8ToBytes } from '@noble/hashes/utils.js'
import type { Random } from '@peerlab/engine'
import { plural, show, violation } from '@peerlab/engine/judging'
import { wire } from '@peerlab/engine/protocols'
import { closes, describeWrongBytes, joinBytes, staysOpen } from './pipe-rules.ts'
import { joinParts, type Expectation, type Part, type Script, type Step } from './script.ts'

const { multistream, ping, identify } = wire.protocolIds
const line = (text: string): Part => ({ label: 'line', content: text, bytes: wire.encodeLine(text) })
const header = line(multistream)
const refusal = line('na')
const greeting: Part = { label: 'data', bytes: utf8ToBytes(wire.greeting) }
/** The agreed protocol's bytes can look like one more proposal. */
const data: Part = { label: 'protocol data', bytes: wire.encodeLine(identify) }

export function acceptScripts(random: Random): Script[] {
  const chat = `/chat/${1 + random.integer(99)}.0.0`
  const start: Step = { command: { type: 'accept', protocols: [identify, chat, ping] } }
  const base = { title: 'each proposal is answered, and later bytes are handed over', target: 'accept' }
  const script = (note: string, ...steps: Step[]): Script => ({ ...base, note, steps: [start, ...steps] })
  const open = staysOpen('accept', 'for the agreed protocol')
  const refused = (count: number): Part[] => [header, ...Array.from({ length: count }, () => refusal)]
  const refuses = (count: number) => [starts([]), writes(refused(count)), staysOpen('accept', 'for another proposal')]
  const agrees = (protocol: string, refusals = 0) => [
    starts([protocol]),
    writes([...refused(refusals), line(protocol), greeting]),
    open,
  ]
  const givesUp = closes('accept', 'if the input ends without an agreement')
  const rejects = [starts([]), closes('accept', 'after a wrong first line')]
  return [
    script(
      'Go proposes TLS first, and tries again after "na".',
      { send: [header, line('/tls/1.0.0')], expect: refuses(1) },
      { send: [line(ping)], expect: agrees(ping, 1) },
      { send: [data], expect: [...agrees(ping, 1), handsOver([data])] },
      { end: 'close', expect: [open] },
    ),
    script(
      'Go and Rust can send data before their proposal is confirmed.',
      { send: [header, line(chat), data], expect: [...agrees(chat), handsOver([data])] },
      { send: [data], expect: [...agrees(chat), handsOver([data, data])] },
    ),
    script(
      'A peer may wait for your first line before it proposes.',
      { send: [header], expect: refuses(0) },
      { send: [line(identify)], expect: agrees(identify) },
    ),
    script(
      `The protocols are ${identify}, ${chat}, and ${ping}.`,
      { send: [header, line('/chat'), line(`${chat}/x`)], expect: refuses(2) },
      { send: [line(chat.toUpperCase()), line('/ipfs/ping/1.0.1')], expect: refuses(4) },
      { send: [header], expect: refuses(5) },
      { end: 'close', expect: [givesUp] },
    ),
    script(
      `The first line must be ${multistream}.`,
      { send: [line(ping)], expect: rejects },
      { send: [header, line(ping)], expect: rejects },
    ),
    script(`The first line must be ${multistream}.`, {
      send: [line('/multistream/2.0.0'), line(ping)],
      expect: rejects,
    }),
    script('The last proposal and the FIN arrived together.', {
      send: [header, line('/tls/1.0.0')],
      end: 'lastBytes',
      expect: [starts([]), writes(refused(1)), givesUp],
    }),
    script('The peer gave up within a line.', {
      send: [{ label: 'partial line', bytes: header.bytes.slice(0, 7) }],
      end: 'close',
      expect: [givesUp],
    }),
    {
      ...base,
      note: 'The lines and the FIN were all waiting when the handler first ran.',
      steps: [
        { send: [header, line(ping), data], end: 'close' },
        { ...start, expect: [...agrees(ping), handsOver([data])] },
      ],
    },
  ]
}

export function lazyScripts(random: Random): Script[] {
  const protocol = `/chat/${1 + random.integer(99)}.0.0`
  const proposal = [header, line(protocol)]
  const started = [starts([protocol]), writes([...proposal, greeting])]
  const script = (known: string[], ...steps: Step[]): Script => {
    const isKnown = known.includes(protocol)
    return {
      title: 'only a known protocol starts before the peer agrees',
      target: 'negotiate',
      note: `\`known\` ${isKnown ? 'lists' : "doesn't list"} ${protocol}.`,
      steps: [
        { command: { type: 'negotiate', protocol, known }, expect: isKnown ? started : [starts([]), writes(proposal)] },
        ...steps,
      ],
    }
  }
  const known = [ping, protocol]
  const closed = closes('negotiate', "if the peer doesn't agree")
  const aborted = [handsOver([]), leavesPipe('reset'), closed]
  return [
    script(
      known,
      { send: [...proposal, data], expect: [...started, handsOver([data]), leavesPipe('open')] },
      {
        send: [data],
        end: 'close',
        expect: [handsOver([data, data]), leavesPipe('ended'), staysOpen('negotiate', 'until the protocol closes it')],
      },
    ),
    script(
      [protocol],
      { command: { type: 'close' }, expect: [closes('negotiate', 'when the protocol closes its pipe')] },
      { send: [...proposal, data], expect: [handsOver([data])] },
      { end: 'reset', expect: [leavesPipe('reset')] },
    ),
    script(known, { send: [...proposal, data], end: 'lastBytes', expect: [handsOver([data]), leavesPipe('ended')] }),
    script(known, { send: [header, refusal, refusal], expect: aborted }),
    script(known, { send: [header], end: 'close', expect: aborted }),
    script([ping], { send: [...proposal, data], expect: [...started, handsOver([data])] }),
    script([], { send: [header, refusal], expect: [starts([]), closed] }),
  ]
}

function starts(expected: readonly string[]): Expectation {
  return ({ reports }) => {
    const actual = reports('agreed').map(({ protocol }) => protocol)
    if (actual.length === expected.length && actual[0] === expected[0]) return undefined
    const names = actual.slice(0, 3).map((protocol) => show(protocol))
    return violation('wire/start-protocol', {
      should: `Your code should have started ${expected.length === 0 ? 'no protocol' : `${expected[0]} once`} by now`,
      but: `it started ${names.join(' and then ') || 'none'}`,
    })
  }
}

function writes(parts: readonly Part[]): Expectation {
  const expected = joinParts(parts)
  return ({ written }) => {
    if (wire.equalBytes(written, expected)) return undefined
    const lines = plural(parts.filter((part) => part !== greeting).length, 'line')
    return violation('wire/negotiation-lines', {
      should: `The peer should have received ${lines}${parts.includes(greeting) ? ` and then the protocol's "${wire.greeting}"` : ''}`,
      but: written.length === 0 ? 'your code wrote nothing' : 'your code wrote something else',
      comparison: {
        name: 'Lines, after their <length>',
        expected: formatLines(expected),
        actual: formatLines(written),
      },
    })
  }
}

function formatLines(bytes: Uint8Array): string {
  const text = wire
    .bytesToAscii(bytes.subarray(0, 200))
    .replace(/[^ -~]/g, (char) => (char === '\n' ? '\\n ' : `<${char.charCodeAt(0)}>`))
  return text.trim() || 'nothing'
}

function handsOver(parts: readonly Part[]): Expectation {
  const expected = joinParts(parts)
  return ({ reports }) => {
    const actual = joinBytes([reports('input').at(-1)?.['bytes']])
    if (wire.equalBytes(actual, expected)) return undefined
    return violation('wire/hand-over', {
      should: `The protocol should get ${parts.length === 0 ? 'no bytes without an' : `the ${expected.length} bytes that follow the`} agreement`,
      but: `its handler saw ${describeWrongBytes(actual, expected)}`,
    })
  }
}

function leavesPipe(expected: 'open' | 'ended' | 'reset'): Expectation {
  return ({ reports }) => {
    const { ended, wasReset } = reports('input').at(-1) ?? {}
    const actual = wasReset ? 'reset' : ended ? 'ended' : 'open'
    if (actual === expected) return undefined
    return violation('wire/lazy-outcome', {
      should: `The protocol's pipe should now be ${expected}`,
      but: `it's ${actual}`,
    })
  }
}
