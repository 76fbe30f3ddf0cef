import type { Manifest } from '../../grading/lab/manifest.ts'
import { labFileIn } from './nearly-named.ts'

/** A file that lies beside those of others and says whose it is. */
export interface LooseFile {
  readonly who: string
  /** What the student has called it. */
  readonly file: string
  /** What stands before that: other files with the same beginning belong to it. Empty where the name stands behind. */
  readonly before: string
}

const ending = '\\.(?:[cm]?[jt]s|txt)(?:\\.txt)?'

/** `bob_gossip.ts` and `gossip - Ann Ash.ts`: a lab's file with the name of its owner. */
export function looseFile(name: string, manifests: readonly Manifest[]): LooseFile | undefined {
  // "Copy of gossip.ts" is nobody's name.
  if (labFileIn(name, manifests) !== undefined) return undefined
  for (const { files } of manifests) {
    const stem = files[0]!.replace(/\.ts$/, '').replaceAll('-', '[-_ ]?')
    const before = new RegExp(`^(?<who>.+?)[\\s_-]+(?<file>${stem}\\b.*${ending})$`, 'i').exec(name)?.groups
    if (before !== undefined) {
      const { who = '', file = '' } = before
      return { who, file, before: name.slice(0, name.length - file.length) }
    }
    const after = new RegExp(`^(?<file>${stem}(?:\\s*\\(\\d+\\))?)[\\s_-]+(?<who>.*\\p{L}{2}.*)${ending}$`, 'iu').exec(
      name,
    )?.groups
    if (after !== undefined) return { who: after['who']!, file: `${after['file']}.ts`, before: '' }
  }
  return undefined
}
