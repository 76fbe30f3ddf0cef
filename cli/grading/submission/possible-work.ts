/**
 * Students put their work in places that we can't predict, such as a Word document or a screenshot. So instead of
 * recognizing work, we rule out the files that we can account for, and treat the rest as possible work. Beside a student's
 * own code for the lab, a document or a picture is only there to explain it.
 */
import { readManifests, type Manifest } from '../lab/manifest.ts'
import { findProgramFiles, type Candidate } from './candidates.ts'
import { hasLabExport } from './pasted-code.ts'
import type { CodeFile } from '../../../course/labs/submission/code-file.ts'
import { languageOfName } from '../../../course/labs/submission/main-files.ts'
import type { Scan } from '../../../course/labs/submission/scan.ts'

const toolFiles = [
  /^(?:manifest|package|package-lock|typedoc|[jt]sconfig.*|peerlab.*)\.json$/,
  /.\.(?:lock|config\.[cm]?[jt]s)$/,
  /^(?:pnpm-lock\.yaml|Cargo\.toml|go\.(?:mod|sum|work)|LICENSE)$/,
]

const textDocuments = /^readme$|\.(?:md|markdown|txt|html?|rst|adoc|tex|log|[ct]sv)$/i

const otherDocuments = [
  /\.(?:pdf|docx?|rtf|pages|od[tsp]|pptx?|key|xlsx?|numbers|drawio|excalidraw)$/i,
  /\.(?:png|jpe?g|gif|webp|avif|hei[cf]|bmp|tiff?|svg|mp4|mov|webm|mkv)$/i,
]

/**
 * Returns the paths that may hold work on a lab that didn't run.
 *
 * @param candidates every candidate for the lab
 * @param ran the candidates that are known to have run
 * @param pasted the documents that are known to have the lab's code
 */
export function findPossibleWork(
  { files, hidden }: Scan,
  manifest: Manifest,
  candidates: readonly Candidate[],
  ran: readonly Candidate[],
  pasted: readonly CodeFile[],
): string[] {
  const known = [...ran, ...candidates.filter(({ isStarter }) => isStarter)].flatMap(({ used }) => used)
  const knownTexts = new Set(known.map(textOf))
  const unexplained = files
    .filter((file) => ran.length === 0 || pasted.includes(file) || !isExplanation(file, manifest))
    .filter((file) => !known.includes(file) && !isBoilerplate(file, files) && mayHoldCode(file, knownTexts))
  if (unexplained.length === 0) return [...hidden]

  const ownFiles = new Set(candidates.flatMap(({ used }) => used))
  const otherLabsFiles = new Set([...filesByLab(files)].flatMap(([lab, used]) => (lab === manifest.id ? [] : used)))
  const possible = unexplained.filter((file) => ownFiles.has(file) || !otherLabsFiles.has(file))
  return [...possible.map(({ path }) => path), ...hidden]
}

function isBoilerplate({ name, folder }: CodeFile, files: readonly CodeFile[]): boolean {
  if (!['README.md', 'tasks.md', 'CHANGELOG.md', 'CONTRIBUTING.md'].includes(name))
    return toolFiles.some((pattern) => pattern.test(name))
  // The course's own documents are in a lab's directory or at the repository's root.
  return files.some(({ path }) => path === `${folder}manifest.json` || path.startsWith(`${folder}labs/`))
}

function isExplanation(file: CodeFile, manifest: Manifest): boolean {
  if (!textDocuments.test(file.name)) return otherDocuments.some((pattern) => pattern.test(file.name))
  return languageOfName(file.name) === undefined && !hasLabExport(textOf(file) ?? '', manifest)
}

function mayHoldCode(file: CodeFile, knownTexts: ReadonlySet<string | undefined>): boolean {
  // We only open the formats in which the answer can be no, because a submission may have thousands of other files.
  if (!/\.(?:[cm]?[jt]s|json|rs|go|md|txt|html|bak|orig)$/i.test(file.name)) return true
  const text = textOf(file)
  if (text === undefined) return true
  if (text === '' || knownTexts.has(text)) return false
  const hasCodeOrLink = /[{}]|:\/\/|<img/.test(text)
  return hasCodeOrLink || !/\.(?:md|txt|html)$/i.test(file.name)
}

/** Returns undefined if the file is unreadable. */
function textOf(file: CodeFile): string | undefined {
  try {
    return file.entry.kind === 'file' ? file.content.text.trim() : undefined
  } catch {
    return undefined
  }
}

type FilesByLab = ReadonlyMap<string, readonly CodeFile[]>

const filesByLabCache = new WeakMap<readonly CodeFile[], FilesByLab>()

function filesByLab(files: readonly CodeFile[]): FilesByLab {
  const find = (): FilesByLab => new Map(readManifests().map((lab) => [lab.id, findProgramFiles(files, lab)]))
  return filesByLabCache.getOrInsertComputed(files, find)
}
