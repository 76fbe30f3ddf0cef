/** Lets a team keep a finding that it has chosen to live with, without failing its CI. */
import { UsageError } from '../../shared/failure.ts'
import { didYouMean } from '../../shared/suggest.ts'
import { note, type Remark } from './remark.ts'
import { entriesOf } from './section.ts'
import { trialNames } from './check-trials.ts'

export interface Acceptance {
  /** As the user wrote it, such as `withholding:blocks`. */
  readonly key: string
  readonly id: string
  /** Default: every topic. */
  readonly topics?: readonly string[]
  readonly reason: string
}

const topicIds = ['withholding', 'invalid-messages', 'unscored']
export const arithmeticIds = [...topicIds, 'honest-deficit', 'broken-promise', 'free-promises']
export const simulationIds = Object.keys(trialNames).flatMap((trial) => [`trial-${trial}`, `delivery-${trial}`])

/**
 * Reads a file's `accept` field. Throws a UsageError for an unknown finding or topic, or a missing reason.
 *
 * @param topicsByName the topics that each name in the file stands for
 */
export function readAcceptances(fields: unknown, topicsByName: ReadonlyMap<string, readonly string[]>): Acceptance[] {
  const example = 'Give each finding a reason, as in "accept": { "withholding": "We prefer to keep slow peers." }'
  if (typeof fields === 'string' || Array.isArray(fields))
    throw new UsageError(`accept is ${JSON.stringify(fields)}.`, example)
  return entriesOf('accept', fields).map(([key, reason]) => {
    const id = key.split(':')[0]!
    const ids = [...arithmeticIds, ...simulationIds]
    if (!ids.includes(id))
      throw new UsageError(`Unknown finding "${id}" in accept.${didYouMean(id, ids)}`, `Use one of: ${ids.join(', ')}.`)
    if (typeof reason !== 'string' || reason.trim() === '')
      throw new UsageError(`accept.${key} is ${JSON.stringify(reason)}.`, example)
    if (key === id) return { key, id, reason }
    if (!topicIds.includes(id))
      throw new UsageError(`accept.${key} names a topic, but that finding covers the whole file.`, `Use "${id}".`)
    const topics = topicsByName.get(key.slice(id.length + 1))
    if (topics === undefined) throw new UsageError(`accept.${key} names an unknown topic.`, 'Use a topic from rates.')
    return { key, id, topics, reason }
  })
}

/**
 * Turns accepted findings into notes, and notes each acceptance that's no longer needed.
 *
 * @param checkedIds the findings that were looked for
 */
export function applyAcceptances(
  remarks: readonly Remark[],
  acceptances: readonly Acceptance[],
  checkedIds: readonly string[],
): Remark[] {
  const unused = acceptances
    .filter((each) => checkedIds.includes(each.id) && !remarks.some((remark) => matches(each, remark)))
    .map(({ key }) => note('unused-accept', `The file accepts "${key}", but these checks didn't find that.`))
  return [...remarks.map((remark) => accept(remark, acceptances)), ...unused]
}

function accept(remark: Remark, acceptances: readonly Acceptance[]): Remark {
  const matching = acceptances.filter((each) => matches(each, remark))
  if (matching.length === 0) return remark
  const open = remark.topics?.find((topic) => !matching.some((each) => covers(each, topic)))
  if (open !== undefined) return { ...remark, message: `${remark.message} The file doesn't accept this for "${open}".` }
  return { ...remark, level: 'note', accepted: [...new Set(matching.map(({ reason }) => reason))].join(' ') }
}

function matches(acceptance: Acceptance, { level, id, topics }: Remark): boolean {
  return level === 'finding' && id === acceptance.id && (topics?.some((topic) => covers(acceptance, topic)) ?? true)
}

const covers = ({ topics }: Acceptance, topic: string): boolean => topics?.includes(topic) ?? true
