import type { ValuesOf } from '../../../framework/parameters.ts'

export const parameters = {
  scheme: {
    type: 'choice',
    options: ['ecdsa-p256', 'ed25519', 'ml-dsa-44', 'ml-dsa-65'],
    default: 'ml-dsa-44',
    names: { 'ecdsa-p256': 'ECDSA P-256', ed25519: 'Ed25519', 'ml-dsa-44': 'ML-DSA-44', 'ml-dsa-65': 'ML-DSA-65' },
    label: 'certificates',
  },
  exchange: {
    type: 'choice',
    options: ['X25519', 'X25519MLKEM768'],
    default: 'X25519MLKEM768',
    label: 'key exchange',
  },
  window: { type: 'integer', min: 1, max: 100, default: 10, label: 'initial window', unit: 'segments' },
  rtt: { type: 'number', min: 1, max: 10_000, default: 100, label: 'round-trip time', unit: 'ms' },
  loss: { type: 'number', min: 0, max: 1, default: 0, label: 'packet loss' },
  duration: { type: 'number', min: 1, max: 36_000_000, default: 60_000, label: 'duration', unit: 'ms' },
} as const

export type Values = ValuesOf<typeof parameters>

// The first client-server pair uses classical keys, and the second uses the algorithms set in the parameters.
export const todaysClient = 0
export const newClient = 2
export const nodes = 4
