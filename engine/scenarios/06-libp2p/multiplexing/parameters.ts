import type { ValuesOf } from '../../../framework/parameters.ts'

export const parameters = {
  streams: { type: 'integer', min: 1, max: 16, default: 5, label: 'streams', unit: 'streams' },
  frames: { type: 'integer', min: 1, max: 500, default: 20, label: 'frames per stream', unit: 'frames' },
  interval: { type: 'number', min: 1, max: 1000, default: 10, label: 'time between frames', unit: 'ms' },
  rtt: { type: 'number', min: 1, max: 2000, default: 200, label: 'round-trip time', unit: 'ms' },
  lostFrame: { type: 'integer', min: 0, max: 8000, default: 23, label: 'frame to drop (0: none)' },
  loss: { type: 'number', min: 0, max: 0.9, default: 0, label: 'packet loss on both connections' },
} as const

export type Values = ValuesOf<typeof parameters>

/** Two sender-receiver pairs that connect through one router. */
export const names = ['router', 'TCP sender', 'TCP receiver', 'QUIC sender', 'QUIC receiver'] as const

export const router = 0
export const tcpSender = 1
export const tcpReceiver = 2
export const quicSender = 3
export const quicReceiver = 4
