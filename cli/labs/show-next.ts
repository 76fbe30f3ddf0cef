import type { Context } from '../shared/context.ts'
import { readManifests } from '../grading/lab/manifest.ts'
import {
  changedLabLines,
  describeEnd,
  fileToEdit,
  labsInWorkspace,
  labToContinue,
  nextTask,
  describeProgress,
} from './next-step.ts'
import { languageNotice, readmeToRead } from './languages/lab-language.ts'
import { useLanguage } from './languages/use-language.ts'
import { ProgressFile } from './progress.ts'

/** Implements `peerlab lab next`, which shows the next lab and task, and the file to edit. */
export function showNext({ out }: Context): void {
  const progress = new ProgressFile()
  const manifests = readManifests()
  const manifest = labToContinue(manifests, progress)
  const others = manifests.filter((lab) => lab !== manifest)
  for (const line of changedLabLines(others, progress)) out.line(line)
  if (manifest === undefined) {
    out.line(describeEnd(manifests))
    const runnable = labsInWorkspace(manifests).filter(({ graded, choosesRuns }) => graded && !choosesRuns)
    const example = runnable.find(({ id }) => id === '03-gossip') ?? runnable[0]
    if (example === undefined) return
    const options = `--seed 1 --lab ${example.id}${example.scenario === 'gossip' ? ' --set style=gossip' : ''}`
    out.line(`To see your code in a simulation, run: npx peerlab run ${example.scenario} ${options}`)
    return
  }
  // If the student has switched to Rust or Go, the files that we name below may not exist yet.
  useLanguage(out, manifest)
  const labProgress = progress.of(manifest.id)
  out.line(`${out.bold(manifest.id)}  ${manifest.title}`)
  for (const line of languageNotice(manifest)) out.line(`  language  ${line}`)
  out.line(`  progress  ${describeProgress(manifest, labProgress)}`)
  out.line(`  next task ${nextTask(manifest, labProgress)?.title ?? ''}`)
  out.line(`  read      ${readmeToRead(manifest)}`)
  out.line(`  edit      ${fileToEdit(manifest)}`)
  out.line(`  check     npx peerlab lab watch ${manifest.id}`)
}
