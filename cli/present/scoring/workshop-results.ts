/** Finds a workshop's results directory, and remembers in it which row of the roster each submitter has. */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import * as v from 'valibot'
import { parseJsonLine } from '../../../shared/append-only-file.ts'
import { namesIn } from '../../../shared/list-files.ts'
import { readText } from '../../../shared/read-text.ts'
import { writeAtomically } from '../../../shared/write-atomically.ts'
import { ExecutionError } from '../../shared/failure.ts'
import { toLocalTime, type Workshop } from '../room/workshops.ts'

const placementSchema = v.object({
  /** The ID of the submitter's row. */
  row: v.string(),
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
})

export type Placement = v.InferOutput<typeof placementSchema>
export type RosterState = Pick<v.InferOutput<typeof stateSchema>, 'placements' | 'appliedRenames'>

export interface WorkshopResults extends RosterState {
  readonly directory: string
  /** The IDs of the workshops that are graded here. Once two have been combined, they stay together. */
  readonly workshops: readonly string[]
  /** The results of a workshop that has since been combined with an earlier one. */
  readonly superseded: readonly string[]
}

const stateFile = 'peerlab-workshop.json'

/** We don't go by the directory's name, because the presenter can rename it, or travel to another time zone. */
export function findResults(parent: string, requested: readonly Workshop[]): WorkshopResults {
  const ids = requested.map(({ id }) => id).sort()
  const [first, ...others] = namesIn(parent)
    .flatMap((name) => readState(join(parent, name)) ?? [])
    .filter(({ workshops }) => workshops.some((id) => ids.includes(id)))
    .sort((a, b) => a.workshops[0]!.localeCompare(b.workshops[0]!))
  const { directory = newDirectory(parent, ids[0]!), placements = {}, appliedRenames = [] } = first ?? {}
  const workshops = [...new Set([...ids, ...(first?.workshops ?? [])])].sort()
  return { directory, placements, appliedRenames, workshops, superseded: others.map((each) => each.directory) }
}

export function saveResults({ directory, workshops }: WorkshopResults, state: RosterState): void {
  const saved = { version: 1, workshops: [...workshops], ...state } satisfies v.InferOutput<typeof stateSchema>
  writeAtomically(join(directory, stateFile), `${JSON.stringify(saved, undefined, 2)}\n`)
}

function readState(directory: string): Omit<WorkshopResults, 'superseded'> | undefined {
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
