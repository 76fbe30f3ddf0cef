/** Finds a workshop's results directory, and remembers in it which row of the roster each submitter has. */
import { hash } from 'node:crypto'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import * as v from 'valibot'
import { parseJsonLine } from '../../../shared/append-only-file.ts'
import { namesIn } from '../../../shared/list-files.ts'
import { readText } from '../../../shared/read-text.ts'
import { writeAtomically } from '../../../shared/write-atomically.ts'
import { readStoredClass } from '../../class/history/state.ts'
import { ExecutionError, inputRequiredError } from '../../shared/failure.ts'
import { toLocalTime, type Workshop } from '../room/workshops.ts'
import { writeRosterFile, type RosterFile } from './roster-file.ts'
import { isDownloadEdited } from './submissions-download.ts'

const placementSchema = v.object({
  /** The ID of the submitter's row. */
  row: v.string(),
  /** The ID of the row that they had before the presenter merged it into another. Adding it again undoes that. */
  mergedRow: v.optional(v.string()),
  /** Makes an ID that we generate unique. It's never reused, or a newcomer could inherit a manual grade. */
  number: v.number(),
  /** The name and the ID that the submitter had given, so that we can tell their corrections from the presenter's. */
  name: v.string(),
  id: v.string(),
})

const stateSchema = v.object({
  version: v.literal(1),
  workshops: v.array(v.string()),
  placements: v.record(v.string(), placementSchema),
  /** The roster's `formerly` cells that we've written or applied. Their IDs may have passed to someone else since. */
  appliedRenames: v.array(v.string()),
  /** The hash of the roster as we last wrote it, until the presenter first edits it. */
  uneditedRoster: v.optional(v.string()),
})

export type Placement = v.InferOutput<typeof placementSchema>
export type RosterState = Pick<v.InferOutput<typeof stateSchema>, 'placements' | 'appliedRenames'>

export interface WorkshopResults extends RosterState {
  readonly directory: string
  /** The IDs of the workshops that are graded here. Once two have been combined, they stay together. */
  readonly workshops: readonly string[]
  readonly uneditedRoster?: string | undefined
}

const stateFile = 'peerlab-workshop.json'

export const rosterIn = (directory: string): string => join(directory, 'roster.csv')
export const submissionsIn = (directory: string): string => join(directory, 'submissions')

/**
 * We don't go by the directory's name, because the presenter can rename it, or travel to another time zone. If several
 * workshops already have results, we continue those that the presenter has edited.
 */
export function findResults(parent: string, requested: readonly Workshop[]): WorkshopResults {
  const ids = requested.map(({ id }) => id).sort()
  const all = namesIn(parent)
    .flatMap((name) => readState(join(parent, name)) ?? [])
    .filter(({ workshops }) => workshops.some((id) => ids.includes(id)))
  const isPartOf = (a: WorkshopResults, b: WorkshopResults): boolean =>
    a.workshops.length < b.workshops.length && a.workshops.every((id) => b.workshops.includes(id))
  const found = all.filter((each) => !all.some((other) => isPartOf(each, other)))
  const edited = found.length > 1 ? found.filter(isEdited) : []
  if (edited.length > 1) {
    throw inputRequiredError(
      `You've edited both ${edited.map(({ directory }) => directory).join(' and ')}, but only one can be continued.`,
      'Move the other into a subdirectory, and run this again. Then repeat its late files, grades, and edits to the roster.',
    )
  }
  const results = edited[0] ??
    found[0] ?? { directory: newDirectory(parent, ids[0]!), placements: {}, appliedRenames: [] }
  return { ...results, workshops: [...new Set([...ids, ...found.flatMap(({ workshops }) => workshops)])].sort() }
}

function isEdited(results: WorkshopResults): boolean {
  const { manualGrades = [] } = readStoredClass(results.directory) ?? {}
  return manualGrades.length > 0 || isRosterEdited(results) || isDownloadEdited(submissionsIn(results.directory))
}

const isRosterEdited = ({ directory, uneditedRoster }: WorkshopResults): boolean =>
  existsSync(rosterIn(directory)) && hashRoster(directory) !== uneditedRoster

const hashRoster = (directory: string): string => hash('sha256', readFileSync(rosterIn(directory)))

/** Writes the roster, and what we know about its rows. */
export function saveRoster(results: WorkshopResults, roster: RosterFile & RosterState): void {
  const { directory, workshops } = results
  const wasEdited = isRosterEdited(results)
  writeRosterFile(rosterIn(directory), roster)
  const saved: v.InferOutput<typeof stateSchema> = {
    version: 1,
    workshops: [...workshops],
    placements: roster.placements,
    appliedRenames: roster.appliedRenames,
    uneditedRoster: wasEdited ? undefined : hashRoster(directory),
  }
  writeAtomically(join(directory, stateFile), `${JSON.stringify(saved, undefined, 2)}\n`)
}

function readState(directory: string): WorkshopResults | undefined {
  const path = join(directory, stateFile)
  if (!existsSync(path)) return undefined
  const parsed = v.safeParse(stateSchema, parseJsonLine(readText(path)))
  if (parsed.success) return { ...parsed.output, directory }
  throw new ExecutionError(
    `${path} is damaged, or from a newer version of Peerlab.`,
    'Update Peerlab, restore the file, or choose another directory with --out.',
  )
}

function newDirectory(parent: string, id: string): string {
  const time = toLocalTime(id).slice(0, 16)
  for (let count = 1; ; count++) {
    const directory = join(parent, `workshop-${time}${count === 1 ? '' : `-${count}`}-grades`)
    if (!existsSync(directory)) return directory
  }
}
