import { join } from 'node:path'
import { readText } from '../shared/read-text.ts'

/** What a slide needs to run the lab file of the workspace. */
export interface LabCode {
  /** The file as people call it: `labs/03-gossip/gossip.ts`. */
  readonly name: string
  /** What the file has to export. */
  readonly className: string
  /** Undefined where the file is not there. */
  readonly source?: string
  /** The file with all that it imports, as a script that puts its exports into `lab`; undefined where that cannot be made. */
  readonly code?: string
  /** Why not. */
  readonly problem?: string
}

/** Bundles a file in a lab's directory with everything that it imports. */
export type BundleFile = (directory: string, file: string) => Promise<Pick<LabCode, 'code' | 'problem'>>

/** Reads a lab's file as it is now. Undefined where the workspace has no such lab. */
export async function readLabCode(workspace: string, lab: string, bundle: BundleFile): Promise<LabCode | undefined> {
  const manifest = readManifest(workspace, lab)
  if (manifest === undefined) return undefined
  const { file, className } = manifest
  const folder = join(workspace, 'labs', lab)
  const named = { name: `labs/${lab}/${file}`, className }
  const source = readIfThere(join(folder, file))
  if (source === undefined) return named
  const bundled = await bundle(folder, file)
  return { ...named, source, ...bundled }
}

/**
 * Makes a script of files that somebody sent, or says what keeps it from that. What a file costs is unknown: whoever gives
 * this to the stage limits time and memory.
 */
export type BundleSent = (file: string, files: SentFiles) => Promise<Pick<LabCode, 'code' | 'problem'>>

/** By their names: no folders. */
export interface SentFiles {
  readonly [name: string]: string
}

/** The same of files that somebody sent. Undefined where the lab's file is not among them, or the workspace has no such lab. */
export async function readSentCode(
  workspace: string,
  lab: string,
  files: SentFiles,
  bundleSent: BundleSent,
): Promise<LabCode | undefined> {
  const { file, className } = readManifest(workspace, lab) ?? {}
  if (file === undefined || className === undefined || !Object.hasOwn(files, file)) return undefined
  return { name: file, className, source: files[file]!, ...(await bundleSent(file, files)) }
}

/** The file of a lab that slides run, and the class in it. */
function readManifest(workspace: string, lab: string): { file: string; className: string } | undefined {
  const text = readIfThere(join(workspace, 'labs', lab, 'manifest.json'))
  if (text === undefined) return undefined
  const { files, exports } = JSON.parse(text) as { readonly files: string[]; readonly exports: string[] }
  return { file: files[0]!, className: exports[0]! }
}

function readIfThere(file: string): string | undefined {
  try {
    return readText(file)
  } catch {
    return undefined
  }
}
