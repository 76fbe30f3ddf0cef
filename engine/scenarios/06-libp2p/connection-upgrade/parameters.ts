import type { ValuesOf } from '../../../framework/parameters.ts'

export const parameters = {
  rtt: { type: 'number', min: 1, max: 2000, default: 200, label: 'round-trip time', unit: 'ms' },
  security: { type: 'choice', options: ['noise', 'tls', 'none'], default: 'noise', label: 'security protocol for TCP' },
  earlyMuxer: { type: 'boolean', default: true, label: 'early muxer negotiation' },
  waitsForProtocol: { type: 'boolean', default: false, label: 'wait for protocol confirmation' },
  loss: { type: 'number', min: 0, max: 1, default: 0, label: 'packet loss' },
} as const

export type Values = ValuesOf<typeof parameters>

/** Two dialer-listener pairs that connect through one router. */
export const names = ['router', 'TCP dialer', 'TCP listener', 'QUIC dialer', 'QUIC listener'] as const

export const router = 0
export const tcpDialer = 1
export const quicDialer = 3
