import { join } from 'node:path'
import { readLabText } from './lab-file.ts'
import type { LabScript } from './lab-script.ts'

/** Everything a slide needs to run a lab's code. */
export interface LabCode {
  /** The path to display, such as `labs/03-gossip/gossip.ts`. */
  readonly name: string
  /** The class that the file must export. */
  readonly className: string
  /** Undefined if the file doesn't exist. */
  readonly source?: string
  /** The bundled script, which assigns its exports to `lab`. Undefined if bundling failed. */
  readonly code?: string
  /** The debugger's copy of `code`. Without it, the debugger can't see inside callbacks. */
  readonly debugCode?: string
  /** The source maps of `code` and `debugCode`. Without them, errors and the debugger can't name a line. */
  readonly map?: LabScript['map']
  readonly debugMap?: LabScript['map']
  /** The WebAssembly module in base64, which takes the place of `code` if the lab is written in Rust or Go. */
  readonly module?: string
  /** The error message if bundling failed. */
  readonly problem?: string
}

/** The result of bundling or compiling. For Rust and Go, it also has the name and the text of the main file. */
export type BuiltCode = Partial<Omit<LabCode, 'className'>>

/** Bundles a file in a lab's directory with everything that it imports, or compiles its Rust or Go counterpart. */
export type BundleFile = (directory: string, file: string) => Promise<BuiltCode>

/** Reads and bundles a lab's current file. Returns undefined if the workspace doesn't have that lab. */
export async function readLabCode(workspace: string, lab: string, bundle: BundleFile): Promise<LabCode | undefined> {
  const manifest = readManifest(workspace, lab)
  if (manifest === undefined) return undefined
  const { file, className } = manifest
  const folder = join(workspace, 'labs', lab)
  const identity = { name: `labs/${lab}/${file}`, className }
  const source = tryReadText(join(folder, file))
  if (source === undefined) return identity
  const bundled = await bundle(folder, file)
  return { ...identity, source, ...bundled }
}

/** A participant's files, by their path from the main file's directory, with forward slashes. */
export interface SubmittedFiles {
  readonly [path: string]: string
}

/** Returns the lab's main file and the class that it exports. */
function readManifest(workspace: string, lab: string): { file: string; className: string } | undefined {
  const text = tryReadText(join(workspace, 'labs', lab, 'manifest.json'))
  if (text === undefined) return undefined
  const { files, exports } = JSON.parse(text) as { readonly files: string[]; readonly exports: string[] }
  return { file: files[0]!, className: exports[0]! }
}

function tryReadText(file: string): string | undefined {
  try {
    return readLabText(file)
  } catch {
    return undefined
  }
}
