import { existsSync, statSync } from 'node:fs'
import { join, parse } from 'node:path'
import { namesIn } from '../../../shared/list-files.ts'
import { slugOf } from '../../../course/decks/slide-ids.ts'
import { UsageError } from '../../shared/failure.ts'
import { projectRoot } from '../../shared/project.ts'
import { didYouMean } from '../../shared/suggest.ts'

const builtInDir = join(projectRoot, 'course', 'plans')

export interface PlanLocation {
  /** A built-in plan's name, or a file's name in a form that's safe to use in other file names. */
  readonly id: string
  readonly path: string
  readonly isBuiltIn: boolean
}

/** The plans that most presenters want, in the order in which we suggest them. */
export const mainPlanIds: readonly string[] = [
  'lecture',
  'lecture-45',
  'lecture-20',
  'workshop',
  'half-day',
  'one-day',
  'two-day',
]

/** Lists the main plans first, and the others by name. */
export function builtInPlans(): readonly PlanLocation[] {
  const ids = namesIn(builtInDir)
    .filter((file) => file.endsWith('.yaml'))
    .map((file) => parse(file).name)
    .sort()
  const ordered = new Set([...mainPlanIds.filter((id) => ids.includes(id)), ...ids])
  return [...ordered].map((id) => ({ id, path: join(builtInDir, `${id}.yaml`), isBuiltIn: true }))
}

/** Resolves the value of `--plan`. A built-in name wins over a file of the same name, which `./` selects instead. */
export function findPlan(nameOrPath: string): PlanLocation {
  const plans = builtInPlans()
  const builtIn = plans.find(({ id }) => id === nameOrPath.toLowerCase())
  if (builtIn !== undefined) return builtIn
  const isFile = existsSync(nameOrPath) && statSync(nameOrPath).isFile()
  if (isFile || /[\\/.]/.test(nameOrPath))
    return { id: slugOf(parse(nameOrPath).name).slice(0, 50) || 'workshop', path: nameOrPath, isBuiltIn: false }
  const ids = plans.map(({ id }) => id)
  const files = [`${nameOrPath}.yaml`, `${nameOrPath}.yml`].filter((file) => existsSync(file))
  throw new UsageError(
    `Unknown plan "${nameOrPath}".${didYouMean(nameOrPath, [...files, ...ids])}`,
    `Available plans: ${ids.join(', ')}. To write your own, run: npx peerlab plan new`,
  )
}
