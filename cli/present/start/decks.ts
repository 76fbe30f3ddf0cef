import { existsSync } from 'node:fs'
import { join } from 'node:path'
import type { FoundModule, Origin } from '../../../course/modules/find-modules.ts'
import { readPackagedManifests } from '../../grading/lab/manifest.ts'
import { matchModules, titleOf } from '../../grading/lab/match-names.ts'
import type { Context } from '../../shared/context.ts'
import { courseContents, isAdded } from '../../shared/course-contents.ts'
import { ExecutionError, UsageError } from '../../shared/failure.ts'
import { formatArgument } from '../../shared/format.ts'
import { reinstallHint, isInstalled, projectRoot, workspaceRoot } from '../../shared/project.ts'
import { closest, closestNumbered } from '../../shared/suggest.ts'
import { hasBuildTools, installHint } from '../course-tree/build-tools.ts'
import { builtInPlans } from '../plan/find-plan.ts'

/** A Markdown file that Slidev can present. */
export interface Deck extends Origin {
  /** The directory name, such as `03-gossip`, or `course` for the whole course. */
  readonly id: string
  readonly path: string
}

/** Returns the module's deck, or the whole course if no module is given. */
export function resolveDeck(module: string | undefined): Deck {
  return module === undefined ? wholeCourse() : findDeck(module, readDecks())
}

function wholeCourse(): Deck {
  const path = join(projectRoot, 'slides', 'course.md')
  if (existsSync(path)) return { id: 'course', path, root: projectRoot, isBuiltIn: true }
  // Checking out a directory that still exists would discard the edits to every deck in it.
  const missing = existsSync(join(projectRoot, 'slides')) ? 'slides/course.md' : 'slides'
  throw new ExecutionError(
    `Can't find the slides at ${path}`,
    isInstalled ? reinstallHint : `To restore them, run: git checkout ${missing}`,
  )
}

/** Lists the modules' decks in course order. */
export function readDecks(modules: readonly FoundModule[] = courseContents().modules): Deck[] {
  return modules.flatMap(({ id, deck, root, isBuiltIn }) =>
    deck === undefined ? [] : { id, path: deck, root, isBuiltIn },
  )
}

/** Lists the decks that can be built on this machine, and tells the user how to get the others. */
export function presentableDecks({ err }: Context): Deck[] {
  const decks = readDecks()
  const leftOut = hasBuildTools() ? [] : decks.filter(isAdded)
  if (leftOut.length > 0) {
    const ids = leftOut.map(({ id }) => id).join(', ')
    err.line(`Leaving out ${ids}, because Slidev isn't installed in ${workspaceRoot}. ${installHint()}`)
  }
  return decks.filter((deck) => !leftOut.includes(deck))
}

/** Finds a deck by its ID, number, or title, or a unique part of one. For example, `3` and `Gossip` match 03-gossip. */
export function findDeck(text: string, decks: readonly Deck[]): Deck {
  const found = matchModules(decks, text, readPackagedManifests)
  if (found.length === 1) return found[0]!
  if (found.length > 1) {
    throw new UsageError(
      `"${text}" matches more than one deck: ${found.map(({ id }) => id).join(', ')}.`,
      `Use a more specific name, such as ${found[0]!.id}.`,
    )
  }
  throw isPlan(text) ? planAsDeckError(text) : unknownDeckError(text, decks)
}

function isPlan(text: string): boolean {
  return /\.ya?ml$/i.test(text) || builtInPlans().some(({ id }) => id === text.toLowerCase())
}

function planAsDeckError(plan: string): UsageError {
  const option = `--plan ${formatArgument(plan)}`
  const isNpmStart = process.env['npm_lifecycle_event'] === 'start'
  return new UsageError(
    `"${plan}" is a plan, not a deck.`,
    isNpmStart ? `Select it with --plan, as in: npm start -- ${option}` : `To select it, use ${option}`,
  )
}

function unknownDeckError(text: string, decks: readonly Deck[]): UsageError {
  const ids = decks.map(({ id }) => id)
  const suggestion = closestNumbered(text, ids) ?? closest(text, decks.map(titleOf))
  return new UsageError(
    `Unknown deck "${text}".${suggestion === undefined ? '' : ` Did you mean "${suggestion}"?`}`,
    `${describeAvailableDecks(ids)} Omit the name to get the whole course.`,
  )
}

function describeAvailableDecks(ids: readonly string[]): string {
  if (ids.length === 0) return 'There are no decks yet.'
  return ids.length === 1 ? `The only deck is ${ids[0]}.` : `Available decks: ${ids.join(', ')}.`
}
