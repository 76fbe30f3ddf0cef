import type { Manifest } from './manifest.ts'
import { isSameCode } from './same-code.ts'
import { blobId, starterText } from './starter.ts'
import { releasedDigests, starterDigest } from '../../../course/labs/released-starters.ts'
import { rawTokens } from './tokens.ts'

/** Whether this is the current or a released starter for one of a lab's files, ignoring formatting and comments. */
export function isStarterText(text: string, manifest: Manifest, name = manifest.files[0]!): boolean {
  if (name !== manifest.files[0] && !Object.hasOwn(manifest.starter, name)) return false
  if (blobId(text) === manifest.starter[name]) return true
  const starter = cachedStarter(manifest, name)
  if (starter !== undefined && isSameCode(text, starter)) return true
  return text.length < maxStarterLength && releasedDigests(name).includes(codeDigest(text))
}

/** Spares us from tokenizing a huge submission. */
const maxStarterLength = 100_000

/** Like {@link starterDigest}, but also ignores comments. */
export function codeDigest(text: string): string {
  return starterDigest([...rawTokens(text)].join(''))
}

/** Whether this is the starter with code added in comments. Its code is the same, so any extra brace is in one. */
export function isStarterWithCommentedCode(text: string, manifest: Manifest): boolean {
  const starter = cachedStarter(manifest, manifest.files[0]!)
  return starter !== undefined && text.split('{').length > starter.split('{').length && isSameCode(text, starter)
}

const starterCache = new Map<string, string | undefined>()

/** Returns undefined if the starter is unavailable, which happens in a shallow clone whose lab files were edited. */
function cachedStarter(manifest: Manifest, name: string): string | undefined {
  const key = `${manifest.id}/${name}`
  if (starterCache.has(key)) return starterCache.get(key)
  let text: string | undefined
  try {
    text = starterText(manifest, name)
  } catch {
    // We can still recognize an exact copy of the starter by its git blob ID.
  }
  starterCache.set(key, text)
  return text
}
