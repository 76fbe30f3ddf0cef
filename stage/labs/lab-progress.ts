/** Summarizes lab progress for the course overview by combining the `peerlab lab` progress file with the manifests. */
import { existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { digestOfDirectory } from '../../course/labs/lab-directory.ts'
import type { Manifest } from '../../course/labs/manifest.ts'
import { readDigests, type Passes } from '../../course/labs/passes.ts'
import { summarizeProgress, type LabProgress } from '../../course/labs/progress-summary.ts'
import { isUntouchedLab } from '../../course/labs/untouched.ts'
import { readText } from '../../shared/read-text.ts'

export type { LabProgress }

export interface WorkspaceProgress {
  /** False if the progress file exists but is corrupt. */
  readonly isReadable: boolean
  /** Keyed by lab ID. */
  readonly labs: { readonly [lab: string]: LabProgress }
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
  const passesOf = passesIn(progressFileIn(workspace))
  if (passesOf === undefined) return { isReadable: false, labs: {} }
  const labs = manifestsIn(join(workspace, 'labs')).map(([id, manifest]) => {
    const passes = isUntouchedLab(workspace, id) ? { passed: [] } : passesOf(id)
    return [
      id,
      summarizeProgress(manifest, passes, () => readDigest(join(workspace, 'labs', id), manifest, passes)),
    ] as const
  })
  return { isReadable: true, labs: Object.fromEntries(labs) }
}

/** We don't know the lab's language, but switching clears its passes, so it's the one whose files have passed. */
function readDigest(dir: string, manifest: Manifest, { digests = {} }: Passes): string {
  const current = (['ts', 'rust', 'go'] as const).map((language) => digestOfDirectory(dir, manifest, language))
  return current.find((digest) => Object.values(digests).includes(digest)) ?? current[0]!
}

/** Returns undefined if the file exists but is corrupt. */
function passesIn(file: string): ((lab: string) => Passes) | undefined {
  if (!existsSync(file)) return () => ({ passed: [] })
  const progress = readJson(file)
  if (!isRecord(progress)) return undefined
  return (lab) => {
    const entry = progress[lab]
    if (!isRecord(entry) || !Array.isArray(entry['passed'])) return { passed: [] }
    const passed = entry['passed'].filter((task) => typeof task === 'string')
    return { passed, digests: readDigests(passed, entry['digests']) }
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
