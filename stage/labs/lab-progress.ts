/** Summarizes lab progress for the course overview by combining the `peerlab lab` progress file with the manifests. */
import { existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { isUntouchedLab } from '../../course/labs/untouched.ts'
import { readText } from '../../shared/read-text.ts'

/** The student's progress in one lab. */
export interface LabProgress {
  /** The number of tasks that passed the most recent check. */
  readonly passed: number
  readonly tasks: number
  /** Present only for graded labs. */
  readonly points?: number
  readonly maxPoints?: number
}

export interface WorkspaceProgress {
  /** False if the progress file exists but is corrupt. */
  readonly isReadable: boolean
  /** Keyed by lab ID. */
  readonly labs: { readonly [lab: string]: LabProgress }
}

/** The manifest fields that this module needs. */
interface Manifest {
  readonly graded: boolean
  readonly tasks: readonly { readonly id: string; readonly points: number }[]
}

/** Returns the path of the file where `peerlab lab` records passing tasks. */
export function progressFileIn(workspace: string): string {
  return join(workspace, '.peerlab', 'progress.json')
}

/**
 * Reads a workspace's lab progress. A corrupt file must not break a slide, so this doesn't throw: a missing progress
 * file means that nothing has passed, a corrupt one sets `isReadable` to false, and an invalid manifest is skipped.
 */
export function readLabProgress(workspace: string): WorkspaceProgress {
  const passed = passedTasksIn(progressFileIn(workspace))
  if (passed === undefined) return { isReadable: false, labs: {} }
  const labs = manifestsIn(join(workspace, 'labs')).map(
    ([id, manifest]) => [id, summarize(manifest, isUntouchedLab(workspace, id) ? new Set() : passed(id))] as const,
  )
  return { isReadable: true, labs: Object.fromEntries(labs) }
}

function summarize({ graded, tasks }: Manifest, passed: ReadonlySet<unknown>): LabProgress {
  const done = tasks.filter(({ id }) => passed.has(id))
  const sum = (subset: Manifest['tasks']): number => subset.reduce((total, { points }) => total + points, 0)
  return { passed: done.length, tasks: tasks.length, ...(graded ? { points: sum(done), maxPoints: sum(tasks) } : {}) }
}

/** Returns undefined if the file exists but is corrupt. */
function passedTasksIn(file: string): ((lab: string) => ReadonlySet<unknown>) | undefined {
  if (!existsSync(file)) return () => new Set()
  const progress = readJson(file)
  if (!isRecord(progress)) return undefined
  return (lab) => {
    const entry = progress[lab]
    return new Set(isRecord(entry) && Array.isArray(entry['passed']) ? (entry['passed'] as unknown[]) : [])
  }
}

function manifestsIn(folder: string): readonly (readonly [id: string, manifest: Manifest])[] {
  if (!existsSync(folder)) return []
  return readdirSync(folder).flatMap((id) => {
    const manifest = readJson(join(folder, id, 'manifest.json'))
    return isManifest(manifest) ? [[id, manifest] as const] : []
  })
}

/** Returns undefined if the file is missing or isn't valid JSON. */
function readJson(file: string): unknown {
  try {
    return JSON.parse(readText(file))
  } catch {
    return undefined
  }
}

function isManifest(value: unknown): value is Manifest {
  if (!isRecord(value) || typeof value['graded'] !== 'boolean' || !Array.isArray(value['tasks'])) return false
  return value['tasks'].every((task) => isRecord(task) && typeof task['id'] === 'string' && isPoints(task['points']))
}

function isPoints(value: unknown): boolean {
  return typeof value === 'number' && Number.isFinite(value) && value >= 0
}

function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}
