import { decodeText } from '../../../shared/decode-text.ts'
import type { Manifest } from '../../grading/lab/manifest.ts'
import { languageOfFile } from '../../grading/languages/language.ts'
import { labExportPattern } from '../../grading/submission/candidates.ts'
import type { Entry } from '../../../course/labs/submission/entry.ts'
import { submissionLimits } from '../../../course/labs/submission/scan.ts'
import { matchLabFile } from '../../../course/labs/submission/name-variants.ts'
import { isMainFile } from './lab-languages.ts'

/** A file that shares a directory with other students' files and has its owner's name in its file name. */
export interface LooseFile {
  readonly ownerName: string
  /** The file's original name. */
  readonly file: string
  /**
   * The prefix before the original file name, which all of the student's files share. Empty if the owner's name comes
   * last.
   */
  readonly namePrefix: string
}

const extension = '\\.(?:[cm]?[jt]s|rs|go|txt)(?:\\.txt)?'

/** Parses a lab file name that includes its owner, such as `bob_gossip.ts` or `gossip - Ann Ash.ts`. */
export function parseLooseFile(name: string, manifests: readonly Manifest[]): LooseFile | undefined {
  // In "Copy of gossip.ts", "Copy of" isn't a student's name.
  if (matchLabFile(name, manifests) !== undefined) return undefined
  for (const { files } of manifests) {
    const stem = files[0]!.replace(/\.ts$/, '').replaceAll('-', '[-_ ]?')
    const prefixed = new RegExp(`^(?<ownerName>.+?)[\\s_-]+(?<file>${stem}\\b.*${extension})$`, 'i').exec(name)?.groups
    if (prefixed !== undefined) {
      const { ownerName = '', file = '' } = prefixed
      return { ownerName, file, namePrefix: name.slice(0, name.length - file.length) }
    }
    const suffixed = new RegExp(
      `^(?<file>${stem}(?:\\s*\\(\\d+\\))?)[\\s_-]+(?<ownerName>.*\\p{L}{2}.*)${extension}$`,
      'iu',
    ).exec(name)?.groups
    const [ownExtension = '.ts'] = /\.(?:rs|go)(?=(?:\.txt)?$)/i.exec(name) ?? []
    if (suffixed !== undefined)
      return { ownerName: suffixed['ownerName']!, file: suffixed['file']! + ownExtension, namePrefix: '' }
  }
  return undefined
}

/**
 * Whether these files are named after students, such as `ada.ts`, judging without a roster. At least one must hold a
 * lab's code. If one has the lab's own name, the others are probably a single student's helpers and drafts.
 */
export function areNamedAfterStudents(files: readonly Entry[], manifests: readonly Manifest[]): boolean {
  const hasLabName = ({ name }: Entry): boolean =>
    matchLabFile(name, manifests) !== undefined || isMainFile(name, manifests)
  return !files.some(hasLabName) && files.some((file) => hasLabExport(file, manifests))
}

function hasLabExport(file: Entry, manifests: readonly Manifest[]): boolean {
  try {
    const { text } = decodeText(file.read(file.name, submissionLimits.fileBytes).bytes, file.name)
    return manifests.some((manifest) => labExportPattern(manifest, languageOfFile(file.name) ?? 'ts').test(text))
  } catch {
    return false // The file is unreadable or too large, so the others decide.
  }
}
