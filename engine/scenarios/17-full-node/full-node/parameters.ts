import { fullNodeLevels } from '../../../protocols/full-node/options.ts'
import type { ValuesOf } from '../../../framework/parameters.ts'

export const parameters = {
  stage: {
    type: 'choice',
    options: [
      'open',
      'join',
      'relay',
      'sync',
      'heal',
      'eclipse',
      'flood',
      'mainnet',
      'join-audit',
      'relay-audit',
      'sync-audit',
      'heal-audit',
      'flood-audit',
      'churn-audit',
      'forgery-audit',
      'fork-audit',
      'soak',
      'eclipse-basic',
    ],
    default: 'open',
    label: 'scripted faults',
    names: { open: 'none' },
  },
  level: { type: 'choice', options: fullNodeLevels, default: 'mainnet', label: 'last stage built' },
  relays: { type: 'integer', min: 1, max: 100, default: 4, label: 'other full nodes', unit: 'nodes' },
  builtInParts: { type: 'boolean', default: false, label: 'lab code uses built-in parts' },
  latency: { type: 'number', min: 1, max: 1000, default: 40, label: 'mean latency', unit: 'ms' },
  duration: { type: 'number', min: 1, max: 3_600_000, default: 120_000, label: 'duration', unit: 'ms' },
} as const

export type Values = ValuesOf<typeof parameters>
