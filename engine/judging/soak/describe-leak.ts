import { sum } from '../../core/statistics.ts'
import type { Finding } from '../contract.ts'
import { timerLabel } from '../diagram/labels.ts'
import type { Evidence } from '../evidence.ts'
import { capitalize } from '../format.ts'
import { isRequestTimer } from '../history/timer-log.ts'
import type { StateSize } from '../subject/node-state.ts'
import { toFinding, type Violation } from '../violation.ts'
import type { Soak } from './workloads.ts'

/** The combined size of the measured nodes after one phase. Entries and bytes cover both memory and storage. */
export interface Sample extends Required<StateSize> {
  readonly timers: number
  /** The name of one of the pending timers. */
  readonly typicalTimer: string | undefined
}

const resourceNames = {
  timers: 'pending timers',
  entries: 'entries in fields, collections, and storage',
  bytes: 'bytes in strings and byte arrays',
}

/** @param limit The highest total in the last sample that would have passed. */
export function describeLeak<E extends Evidence>(
  { phases, growth, unit }: Soak<E>,
  samples: readonly Sample[],
  resource: keyof typeof resourceNames,
  limit: number,
): Omit<Finding, 'spec'> {
  const totals = samples.map((sample) => sample[resource])
  const operations = samples.map((_, i) => sum(phases.slice(0, i + 1).map(({ times }) => times)))
  const field = resource === 'timers' ? undefined : findGrowingField(samples, resource)
  const sizes = field?.sizes ?? totals
  const gain = `${sizes.at(-1)! - sizes[0]!} ${resource} over ${operations.at(-1)! - operations[0]!} ${unit}`
  const history = totals.map((total, i) => `${total} after ${operations[i]}`).join(', ')
  const rows = sizes.map((value, i) => ({
    label: `${operations[i]} ${unit}`,
    value,
    ...(i === sizes.length - 1 && { fault: 'still growing' }),
  }))
  const leak: Violation = {
    rule: 'state/leak',
    sentence: {
      should: "A node's state should stop growing",
      but: `${field ? `\`${field.name}\`` : 'it'} gained ${gain}`,
    },
    note: `The lab's limits require ${growth!.rule}.`,
    expected: `${growth!.rule} (see the lab's limits)`,
    happened: `in a soak test, the number of ${resourceNames[resource]} kept growing: ${history} ${unit}`,
    cause:
      resource === 'timers'
        ? askAboutTimer(String(samples.at(-1)!.typicalTimer))
        : `What do you add${field ? ` to \`${field.name}\`` : ''} and never remove?`,
    measured: { name: `Number of ${resourceNames[resource]}`, value: totals.at(-1)!, limit },
    figure: {
      kind: 'ranking',
      name: `${capitalize(resource)} in ${field?.name ?? 'the node'}`,
      rows,
    },
  }
  const focus = field ? { field: { name: field.name, note: `Gained ${gain}` } } : {}
  return toFinding(leak, { property: "a node's state doesn't grow without bound", focus })
}

/** Returns the field that grew the most in the last phase. The largest one may be bounded. */
export function findGrowingField(
  samples: readonly Pick<Sample, 'parts'>[],
  resource: 'entries' | 'bytes',
): { name: string; sizes: number[] } | undefined {
  const fields = samples.at(-1)!.parts.map(({ name }) => {
    const sizes = samples.map(({ parts }) =>
      sum(parts.filter((part) => part.name === name).map((part) => part[resource])),
    )
    return { name, sizes, gain: sizes.at(-1)! - sizes.at(-2)! }
  })
  return fields.sort((a, b) => b.gain - a.gain).find(({ gain }) => gain > 0)
}

/** The request layer cancels its own timers, so there the question is why the requests pile up. */
function askAboutTimer(name: string): string {
  return isRequestTimer(name) ? 'Why do pending requests pile up?' : `Do you ever cancel ${timerLabel(name)}?`
}
