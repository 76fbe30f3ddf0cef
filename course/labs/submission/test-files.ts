import { codeFile, isTestFile } from '../../../compiler/labs/source-rules.ts'
import { findProgram } from '../program.ts'
import type { CodeFile } from './code-file.ts'
import { originalName } from './name-variants.ts'

/** Finds the student's tests and their snapshots. A file that the lab's code imports is code, whatever its name. */
export function findTestFiles(files: readonly CodeFile[]): ReadonlySet<CodeFile> {
  const tests = new Set(files.filter(looksLikeTest))
  if (tests.size === 0) return tests
  const scripts = new Map(files.filter(isScript).map((file) => [file.path, file]))
  const stems = [...new Set([...tests].map(({ name }) => name.replace(codeFile, '')))]
  const mentionsTest = ({ textOrEmpty }: CodeFile): boolean => stems.some((stem) => textOrEmpty.includes(stem))
  for (const importer of [...scripts.values()].filter((file) => !tests.has(file) && mentionsTest(file))) {
    const { files: imported } = findProgram(importer.path, (path) => {
      const file = scripts.get(path)
      if (file === undefined) return undefined
      return file === importer || tests.has(file) ? file.textOrEmpty : '' // Other code gets its own turn.
    })
    for (const path of Object.keys(imported)) tests.delete(scripts.get(path)!)
  }
  return tests
}

/** Platforms rename uploads, as in `gossip.test (1).ts`, `gossip.test.ts.txt`, or `gossip_test.ts`. */
function looksLikeTest(file: CodeFile): boolean {
  if (file.entry.kind !== 'file' || !/test|spec/i.test(file.name)) return false
  if (isTestFile(originalName(file.name.toLowerCase().replace(/\.(?:txt|snap|bak|orig)$/, '')))) return true
  return isScript(file) && /\bfrom\s*['"]vitest['"]/.test(file.textOrEmpty)
}

const isScript = ({ name, entry }: CodeFile): boolean => entry.kind === 'file' && codeFile.test(name)
