import type { Manifest } from '../lab/manifest.ts'
import { blobId } from '../lab/starter.ts'
import { isStarterText } from '../lab/is-starter-text.ts'
import type { CodeFile } from '../../../course/labs/submission/code-file.ts'

/**
 * Whether a file is a lab's unmodified starter code, ignoring formatting and comments. A student who submits an older
 * version of the whole repository includes its manifests too, so we can also recognize that version's starter.
 */
export function isStarter(
  file: CodeFile,
  manifest: Manifest,
  siblings: readonly CodeFile[],
  name = manifest.files[0]!,
): boolean {
  const text = file.textOrEmpty
  const submittedManifest = siblings.find((each) => each.folder === file.folder && each.name === 'manifest.json')
  return (
    isStarterText(text, manifest, name) ||
    (submittedManifest !== undefined && starterBlobId(submittedManifest, name) === blobId(text))
  )
}

function starterBlobId(manifest: CodeFile, name: string): unknown {
  try {
    return (JSON.parse(manifest.content.text) as Partial<Manifest> | null)?.starter?.[name]
  } catch {
    return undefined
  }
}
