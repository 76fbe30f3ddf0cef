import { existsSync, writeFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { fileKinds } from '../../../shared/file-limits.ts'
import { readBytes, readText } from '../../../shared/read-text.ts'
import { writeAtomically } from '../../../shared/write-atomically.ts'
import type { Context } from '../../shared/context.ts'
import { ExecutionError, UsageError } from '../../shared/failure.ts'
import { requireLab } from '../resolve-lab.ts'
import { backUp } from '../workspace/back-up.ts'
import { labTestFile, labVitestFile } from '../workspace/workspace-files.ts'
import { generatedStarters } from '../starter/marked-solution.ts'
import { MarkerError } from '../starter/markers.ts'
import { foldersOf } from '../../grading/lab/lab-folders.ts'
import { starterNames, type Manifest } from '../../grading/lab/manifest.ts'
import { blobId, saveStarter } from '../../grading/lab/starter.ts'
import { isInstalled, projectRoot } from '../../shared/project.ts'
import { updatedReadme } from './generated-readme.ts'

type Log = Pick<Context['out'], 'line'>

const starterField = /"starter": \{[^}]*\}/

/**
 * Implements `peerlab module starter`, which generates the starter from a marked solution, and records the blob ID of
 * each starter in the manifest, leaving the rest of it untouched. `lab reset` uses these IDs to restore the files.
 */
export function writeStarters({ out }: { readonly out: Log }, labName: string): void {
  const manifest = requireLab(labName)
  const { id, starter } = manifest
  const { work: dir, source } = foldersOf(id)
  // If we recorded a student's work as starter code, the next update would overwrite it.
  if (isInstalled && dir !== source) {
    throw new UsageError(
      `The lab "${id}" belongs to an installed package, so you can't change its starter here.`,
      'To write a lab of your own, run: npx peerlab module new <name>',
    )
  }
  const path = join(dir, 'manifest.json')
  const text = readBytes(path, fileKinds.manifest).toString()
  if (!starterField.test(text))
    throw new ExecutionError(`${path} has no "starter" field.`, 'Add "starter": {} and try again.')
  generateFiles(out, manifest)
  writeReadme(out, manifest)
  writeVitestFiles(out, manifest)
  const files = starterNames(manifest).filter((file) => manifest.files.includes(file) || existsSync(join(dir, file)))
  const missing = files.find((file) => !existsSync(join(dir, file)))
  if (missing !== undefined) {
    throw new ExecutionError(
      `labs/${id}/${missing} doesn't exist, and solutions/${id}/${missing} has no marked parts to generate it from.`,
      'Put "// student:begin" and "// student:end" around the parts of the solution that students write.',
    )
  }
  const texts = files.map((file) => [file, readText(join(dir, file))] as const)
  if (foldersOf(id).root !== projectRoot) for (const [, starterText] of texts) saveStarter(starterText)
  const ids = texts.map(([file, starterText]) => [file, blobId(starterText)] as const)
  const changed = ids.filter(([file, blob]) => blob !== starter[file])
  if (changed.length === 0 && files.length === Object.keys(starter).length)
    return out.line(`labs/${id}/manifest.json is already up to date.`)
  const written = ids.map(([file, blob]) => `${JSON.stringify(file)}: "${blob}"`).join(', ')
  writeFileSync(
    path,
    text.replace(starterField, () => `"starter": { ${written} }`),
  )
  for (const [file, blob] of changed) out.line(`${file}: ${blob}`)
  out.line(`Updated labs/${id}/manifest.json. Commit it together with the starter files.`)
}

function writeReadme(out: Log, manifest: Manifest): void {
  const readme = updatedReadme(manifest)
  if (readme === undefined) return
  writeAtomically(join(foldersOf(manifest.id).work, 'README.md'), readme)
  out.line(`Updated the tasks in labs/${manifest.id}/README.md.`)
}

/** An existing test file may have the author's own tests, so we never replace it. */
function writeVitestFiles(out: Log, manifest: Manifest): void {
  const { root } = foldersOf(manifest.id)
  if (root === projectRoot) return
  for (const [path, text] of [labTestFile(manifest), labVitestFile(manifest)]) {
    if (existsSync(join(root, path))) continue
    writeAtomically(join(root, path), text)
    out.line(`Created ${path}.`)
  }
}

/** Backs up a file that the author has edited, because it may be their own attempt at the lab. */
function generateFiles(out: Log, manifest: Manifest): void {
  const { id, starter } = manifest
  for (const [file, text] of generateOrFail(manifest)) {
    const path = join(foldersOf(id).work, file)
    const current = existsSync(path) ? blobId(readText(path)) : undefined
    if (current === blobId(text)) continue
    if (current !== undefined && current !== starter[file])
      out.line(`Your changes to labs/${id}/${file} are saved in ${relative(process.cwd(), backUp(id, [file]))}.`)
    writeAtomically(path, text)
    out.line(`Generated labs/${id}/${file} from solutions/${id}/${file}.`)
  }
}

function generateOrFail(manifest: Manifest): ReadonlyMap<string, string> {
  try {
    return generatedStarters(manifest)
  } catch (error) {
    if (error instanceof MarkerError) throw new ExecutionError(error.message, 'Fix the file and try again.', error)
    throw error
  }
}
