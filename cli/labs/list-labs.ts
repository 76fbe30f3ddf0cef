import type { Context } from '../shared/context.ts'
import { readManifests } from '../grading/lab/manifest.ts'
import { isComplete, nextLab, progressInWords } from './next-step.ts'
import { ProgressFile } from './progress.ts'
import { mark } from './show-task.ts'

/** `peerlab lab list`: all labs, and how far each is. */
export function listLabs({ out, plain }: Context): void {
  const progress = new ProgressFile()
  const manifests = readManifests()
  const width = Math.max(...manifests.map(({ id }) => id.length))
  for (const manifest of manifests) {
    const done = progress.of(manifest.id)
    const sign = mark({ status: isComplete(manifest, done) ? 'passed' : 'missing' }, out, plain).replace(
      'missing:',
      'open:',
    )
    const { id, title, minutes, tasks } = manifest
    const hasStretch = tasks.some(({ tier }) => tier === 'stretch')
    const time = hasStretch ? `core ${minutes} minutes, stretch about the same` : `${minutes} minutes`
    out.line(`${sign} ${out.bold(id.padEnd(width))}  ${title}`)
    out.line(`  ${' '.repeat(width)}  ${out.dim(`${progressInWords(manifest, done)}; ${time}`)}`)
  }
  out.line()
  const next = nextLab(manifests, progress)
  out.line(next === undefined ? 'Every lab is done.' : `Next: npx peerlab lab watch ${next.id}`)
}
