/** Compares a student's passes with the files in their workspace. */
import { digestOfDirectory } from '../../course/labs/lab-directory.ts'
import { findOutdated, unknownDigest, type Outdated, type Passes } from '../../course/labs/passes.ts'
import { foldersOf } from '../grading/lab/lab-folders.ts'
import type { Manifest } from '../grading/lab/manifest.ts'
import { labLanguage } from './languages/lab-language.ts'

export function currentDigest(manifest: Manifest): string {
  try {
    return digestOfDirectory(foldersOf(manifest.id).work, manifest, labLanguage(manifest))
  } catch {
    return unknownDigest // Detecting the language reads files too.
  }
}

/** Results from the browser's own copy of a lab aren't about these files. */
export function outdatedPasses(manifest: Manifest, passes: Passes & { isFromBrowser?: boolean }): Outdated | undefined {
  return passes.isFromBrowser ? undefined : findOutdated(manifest, passes, () => currentDigest(manifest))
}

/**
 * Call this before a check, and the returned function once the grader has read the files. That returns their digest,
 * or {@link unknownDigest} if the student saved in between, because the grader may have read either version.
 */
export function trackDigest(dir: string, manifest: Manifest, language = labLanguage(manifest)): () => string {
  const before = digestOfDirectory(dir, manifest, language)
  return () => (digestOfDirectory(dir, manifest, language) === before ? before : unknownDigest)
}
