import type { ValidDesign } from '@peerlab/engine/judging'

export const validDesigns: readonly ValidDesign[] = [
  // The tasks leave open whether a circuit needs the relay's ID, how equal plans are ordered, and what a reason says.
  {
    name: 'needs-a-relay-id-and-prefers-ip6',
    changes: [
      ["rest[1]?.protocol !== 'p2p'", "peer === '' || rest[1]?.protocol !== 'p2p'"],
      ['relayCost + transportCost', "relayCost + transportCost + (plan.host.kind === 'ip6' ? 0 : 0.5)"],
      ['if (isFault(code)) return code', "if (isFault(code)) return { at, reason: 'bad code' }"],
    ],
  },
  // An empty value may count as missing, a varint may be delimited before it is read, and a grammar may pick the plans.
  {
    name: 'matches-patterns-before-reading-values',
    changes: [
      ['const value = words.shift()', 'const value = at >= text.length ? undefined : words.shift()'],
      [
        'let value = 0',
        `const end = bytes.findIndex((byte, i) => i >= at && byte < 128) + 1
        if (end === 0 || end - at > 9 || (end - at > 1 && bytes[end - 1] === 0)) return { reason: 'bad varint', at }
        let value = 0`,
      ],
      [
        'at = size.end + size.value',
        `if (entry.size !== 0 && size.end === bytes.length) return { reason: 'no value', at: bytes.length }
        at = size.end + size.value`,
      ],
      [
        'const [host, carrier,',
        `const grammar = /^(ip[46]|dns4?) (tcp( wss?| tls ws)?|udp quic-v1)( p2p)?( p2p-circuit p2p)?$/
        if (!grammar.test(components.map(({ protocol }) => protocol).join(' '))) return 'not dialable'
        const [host, carrier,`,
      ],
      ['rank(a) - rank(b)', 'rank(a) - rank(b) || b.peer.length - a.peer.length || b.port - a.port'],
      [
        'return plans',
        'return dialer.transports.flatMap((name) => plans.filter(({ transport }) => transport === name).reverse())',
      ],
    ],
  },
]
