import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { readText } from '../../../shared/read-text.ts'
import type { Context } from '../../shared/context.ts'
import { CouldNotRun, WrongUse } from '../../shared/failure.ts'
import { namedLab } from '../asked-lab.ts'
import { foldersOf } from '../../grading/lab/lab-folders.ts'
import { starterNames } from '../../grading/lab/manifest.ts'
import { blobId, keepStarter } from '../../grading/lab/starter.ts'
import { isInstalled, projectRoot } from '../../shared/project.ts'

const entry = /"starter": \{[^}]*\}/

/**
 * `peerlab course starter`: the manifest names each starter by its blob id, so that `lab reset` gives it back whatever a
 * student has written. Writes the ids of the files as they are now, and changes nothing else.
 */
export function writeStarters({ out }: Context, asked: string): void {
  const manifest = namedLab(asked)
  const { id, starter } = manifest
  const { work: folder, source } = foldersOf(id)
  // Recording a student's work as the starter would let the next update replace it.
  if (isInstalled && folder !== source) {
    throw new WrongUse(
      `The lab "${id}" belongs to an installed package, so you can't change its starter here.`,
      'To write a lab of your own, run: npx peerlab init --module <name>',
    )
  }
  const files = starterNames(manifest).filter((file) => manifest.files.includes(file) || existsSync(join(folder, file)))
  const path = join(folder, 'manifest.json')
  const text = readFileSync(path, 'utf8')
  if (!entry.test(text)) throw new CouldNotRun(`${path} has no "starter".`, 'Add "starter": {} and try again.')
  const texts = files.map((file) => [file, readText(join(folder, file))] as const)
  if (foldersOf(id).root !== projectRoot) for (const [, starterText] of texts) keepStarter(starterText)
  const ids = texts.map(([file, starterText]) => [file, blobId(starterText)] as const)
  const changed = ids.filter(([file, blob]) => blob !== starter[file])
  if (changed.length === 0 && files.length === Object.keys(starter).length)
    return out.line(`labs/${id}/manifest.json names the files as they are.`)
  const written = ids.map(([file, blob]) => `${JSON.stringify(file)}: "${blob}"`).join(', ')
  writeFileSync(
    path,
    text.replace(entry, () => `"starter": { ${written} }`),
  )
  for (const [file, blob] of changed) out.line(`${file}: ${blob}`)
  out.line(`labs/${id}/manifest.json is changed. Commit it together with the files.`)
}
