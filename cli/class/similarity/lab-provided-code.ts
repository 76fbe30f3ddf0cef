import { splitCode } from '../../../course/labs/code-spans.ts'
import { LabTextError } from '../../../course/labs/text/lab-text-error.ts'
import type { Manifest } from '../../grading/lab/manifest.ts'
import { starterText } from '../../grading/lab/starter.ts'
import { compiledStarter, languagesOf } from '../../grading/languages/index.ts'
import { answerVersions } from '../../labs/course/answer-versions.ts'
import { readLabText } from '../../labs/read-lab-text.ts'
import { codeShape, KnownCode, type ProvidedCode } from './provided-code.ts'
import releasedShapes from '../../migrations/released-shapes.json' with { type: 'json' }

export type ProvidedTexts = Record<keyof ProvidedCode, string[]>

/** Only shapes are stored, so the file gives away no answers. tests/released/write-labs.ts writes it. */
const released = new Map<string, ProvidedTexts>(Object.entries(releasedShapes))
const cache = new Map<string, ProvidedCode>()

/** A lab's starters and hints, in every language and release. */
export function labProvidedCode(manifest: Manifest): ProvidedCode {
  const cached = cache.get(manifest.id)
  if (cached !== undefined) return cached
  const current = providedSources(manifest)
  const index = (part: keyof ProvidedCode): KnownCode => {
    const earlier = released.get(manifest.id)?.[part] ?? []
    return new KnownCode([...current[part].map(codeShape), ...earlier.map((shape) => shape.split(' '))])
  }
  const provided = { starters: index('starters'), hints: index('hints') }
  cache.set(manifest.id, provided)
  return provided
}

export function starterSources(manifest: Manifest): string[] {
  return languagesOf(manifest).flatMap((language) =>
    language === 'ts' ? manifest.files.map((file) => starterText(manifest, file)) : compiledStarter(manifest, language),
  )
}

export function providedSources(manifest: Manifest): ProvidedTexts {
  const snippets = languagesOf(manifest)
    .flatMap((language) => readLabText(manifest, language).tasks)
    .flatMap(({ hints }) => hints.flatMap(({ text }) => splitCode(text)))
    .flatMap(({ kind, text }) => (kind === 'prose' ? [] : text))
  return {
    starters: starterSources(manifest).flatMap(withParagraphs),
    hints: [...snippets, ...pastedVersions(manifest)].flatMap(withParagraphs),
  }
}

/** Students move declarations around, and a short one is only recognized as a whole. */
const withParagraphs = (code: string): string[] => [code, ...code.split(/\n\s*\n/)]

/** A later answer may split an earlier one into pieces that are too short to recognize on their own. */
function pastedVersions(manifest: Manifest): string[] {
  try {
    const versions = new Set(answerVersions(manifest, readLabText(manifest).tasks))
    return [...versions].flatMap((files) => Array.from(files.values(), ({ text }) => text))
  } catch (error) {
    // `module check` reports an answer that doesn't apply. It's no reason to stop grading.
    if (error instanceof LabTextError) return []
    throw error
  }
}
