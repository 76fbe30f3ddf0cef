/** The choice of link model and the mesh bounds, which the scenarios about large messages share. */
import type { ConnectionOptions } from '../../core/connections/congestion-window.ts'
import { ethereumGossipSub, type GossipSubParameters } from '../../protocols/gossipsub/parameters.ts'

export const transportParameter = {
  type: 'choice',
  options: ['warm', 'cold', 'idle-restart', 'serial', 'quic'],
  names: {
    warm: 'warm connections',
    cold: 'new connections',
    'idle-restart': 'slow start after idle',
    serial: 'one message at a time',
    quic: 'new QUIC connections',
  },
  label: 'transport',
  description:
    'warm skips slow start, cold and quic begin in it, and idle-restart returns to it after a pause. ' +
    'serial has no connections, and sends one message at a time.',
} as const

export const connectionsOf = {
  warm: { warm: true, restartAfterIdle: false },
  cold: { warm: false, restartAfterIdle: false },
  'idle-restart': { warm: false, restartAfterIdle: true },
  serial: undefined,
  // quic-go starts with 32 packets of 1,280 bytes (internal/congestion/cubic_sender.go), and has no idle restart.
  quic: { warm: false, restartAfterIdle: false, initialWindow: 32 * 1280 },
} satisfies Record<(typeof transportParameter.options)[number], ConnectionOptions | undefined>

/** Returns Ethereum's parameters. By default, the mesh bounds are in the same proportion to the degree as on mainnet. */
export function meshParameters(
  d: number,
  dLow = Math.round(0.75 * d),
  dHigh = Math.round(1.5 * d),
): GossipSubParameters {
  const dScore = Math.floor(d / 2)
  const dOut = Math.min(dLow - 1, Math.floor(d / 4))
  return { ...ethereumGossipSub, d, dLow, dHigh, dScore, dOut, floodPublish: false }
}
