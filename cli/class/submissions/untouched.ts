import type { Manifest } from '../../grading/lab/manifest.ts'
import { blobId, starterText } from '../../grading/lab/starter.ts'
import { codeIn } from './tokens.ts'
import type { CodeFile } from './code-file.ts'

/**
 * Whether a file is a lab's starter as students get it. Blanks and comments do not matter. Who hands in all of an older
 * course has its manifests as well, and they say what its starters were.
 */
export function isStarter(file: CodeFile, manifest: Manifest, beside: readonly CodeFile[]): boolean {
  const { text } = file.content
  const own = beside.find((each) => each.folder === file.folder && each.name === 'manifest.json')
  return isStarterText(text, manifest) || (own !== undefined && starterIn(own, manifest.files[0]!) === blobId(text))
}

/** Whether this is the lab's current starter, ignoring whitespace and comments. */
export function isStarterText(text: string, manifest: Manifest): boolean {
  const name = manifest.files[0]!
  return blobId(text) === manifest.starter[name] || hasCodeOf(text, starterCode(manifest, name))
}

function starterIn(manifest: CodeFile, name: string): unknown {
  try {
    return (JSON.parse(manifest.content.text) as Partial<Manifest> | null)?.starter?.[name]
  } catch {
    return undefined
  }
}

function hasCodeOf(text: string, code: readonly string[]): boolean {
  let at = 0
  for (const piece of codeIn(text)) if (piece !== code[at++]) return false
  return at === code.length && at > 0
}

const starters = new Map<string, readonly string[]>()

/** Empty where it cannot be had: git lacks it in a shallow clone whose lab files were edited. */
function starterCode(manifest: Manifest, name: string): readonly string[] {
  const known = starters.get(`${manifest.id}/${name}`)
  if (known !== undefined) return known
  let code: readonly string[] = []
  try {
    code = [...codeIn(starterText(manifest, name))]
  } catch {
    // The blob id alone decides.
  }
  starters.set(`${manifest.id}/${name}`, code)
  return code
}
