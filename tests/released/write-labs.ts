/**
 * Records this checkout's starters and hints, so that later versions still recognize them in students' files. Run it
 * before you change one: node tests/released/write-labs.ts
 */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { providedSources, type ProvidedTexts } from '../../cli/class/similarity/lab-provided-code.ts'
import { codeShape, KnownCode, minSnippetTokens } from '../../cli/class/similarity/provided-code.ts'
import { gramTokens } from '../../cli/class/similarity/winnowing.ts'
import { codeDigest } from '../../cli/grading/lab/is-starter-text.ts'
import { readManifests, starterNames } from '../../cli/grading/lab/manifest.ts'
import { starterText } from '../../cli/grading/lab/starter.ts'
import { projectRoot } from '../../cli/shared/project.ts'
import { starterDigest } from '../../course/labs/released-starters.ts'

const digestsFile = join(projectRoot, 'course/labs/released-starters.json')
const shapesFile = join(projectRoot, 'cli/migrations/released-shapes.json')
const digests = JSON.parse(readFileSync(digestsFile, 'utf8')) as Record<string, string[]>
const shapes = JSON.parse(readFileSync(shapesFile, 'utf8')) as Record<string, ProvidedTexts>

for (const lab of readManifests()) {
  for (const file of starterNames(lab)) recordStarter(file, starterText(lab, file))
  recordShapes(lab.id, providedSources(lab))
}
writeFileSync(digestsFile, `${JSON.stringify(digests, null, 2)}\n`)
writeFileSync(shapesFile, `${JSON.stringify(shapes, null, 2)}\n`)

function recordStarter(file: string, text: string): void {
  digests[file] = [...new Set([...(digests[file] ?? []), starterDigest(text), codeDigest(text)])]
}

function recordShapes(lab: string, sources: ProvidedTexts): void {
  const { starters = [], hints = [] } = shapes[lab] ?? {}
  starters.push(...newShapes(sources.starters, starters))
  hints.push(...newShapes(sources.hints, [...starters, ...hints]))
  shapes[lab] = { starters, hints }
}

/** Trims each source to the part that the recorded shapes don't cover, with a k-gram of context on each side. */
function newShapes(sources: readonly string[], recorded: readonly string[]): string[] {
  const known = new KnownCode(recorded.map((shape) => shape.split(' ')))
  return sources.map(codeShape).flatMap((shape) => {
    const covered = known.cover(shape)
    if (shape.length < minSnippetTokens || !covered.includes(false)) return []
    const part = shape.slice(Math.max(0, covered.indexOf(false) - gramTokens), covered.lastIndexOf(false) + gramTokens)
    known.add(part)
    return part.join(' ')
  })
}
