import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { messageBoard } from '../../course/labs/message-board.ts'
import { workspaceRoot } from '../shared/project.ts'
import type { Context } from '../shared/context.ts'
import { readManifests } from '../grading/lab/manifest.ts'
import { seedOfScore } from './dashboard/student-seed.ts'
import { changedLabLines, describeNextStep, describeProgress, describeScore, isComplete } from './next-step.ts'
import { outdatedPasses } from './outdated.ts'
import { describeLanguages } from './languages/lab-language.ts'
import { ProgressFile } from './progress.ts'
import { describeStanding } from './show-status.ts'
import { statusSymbol } from './show-task.ts'
import { wrap } from './watch/terminal-text.ts'

/** Implements `peerlab lab list`, which shows the student's progress in each lab. */
export function listLabs({ out, plain }: Context): void {
  const progress = new ProgressFile()
  const manifests = readManifests()
  const width = Math.max(...manifests.map(({ id }) => id.length))
  const indent = ' '.repeat(width + 4)
  const fit = (text: string): string =>
    out.isTerminal ? wrap(text, Math.max(20, out.columns - indent.length)).join(`\n${indent}`) : text
  for (const manifest of manifests) {
    const labProgress = progress.bestOf(manifest.id)
    const keepsTick = labProgress.digests === undefined || outdatedPasses(manifest, labProgress) === undefined
    const passes = isComplete(manifest, labProgress) && keepsTick
    const symbol = statusSymbol({ status: passes ? 'passed' : 'missing' }, out, plain).replace('missing:', 'open:')
    const { id, title, minutes, tasks } = manifest
    const isChallenge = manifest.challengeOf !== undefined
    const hasStretch = !isChallenge && tasks.some(({ tier }) => tier === 'stretch')
    const time = hasStretch ? `${minutes} minutes for the core tasks` : `${minutes} minutes`
    const where = labProgress.isFromBrowser ? ' (at the last check in the browser)' : ''
    const details = `${isChallenge || manifest.optional ? 'optional, ' : ''}${time}${describeLanguages(manifest)}`
    out.line(`${symbol} ${out.bold(id.padEnd(width))}  ${fit(title)}`)
    out.line(indent + out.dim(fit(`${describeProgress(manifest, labProgress)}${where}; ${details}`)))
    for (const line of seedOfScore(manifest, labProgress)) out.line(indent + out.dim(fit(line)))
    const saved = progress.saved(id)
    if (saved.passed.length > labProgress.passed.length)
      out.line(indent + out.dim(`Back at the starter. Last saved result: ${describeScore(manifest, saved)}`))
  }
  const readme = `${messageBoard.dir}/README.md`
  if (existsSync(join(workspaceRoot, readme))) {
    out.line()
    out.line(`Project: ${out.bold(messageBoard.title)}`)
    out.line(out.dim(`  After ${messageBoard.follows}; ${messageBoard.hours} hours, no points. See ${readme}`))
  }
  out.line()
  out.line(describeStanding(manifests, progress))
  for (const line of changedLabLines(manifests, progress)) out.line(line)
  out.line(describeNextStep(manifests, progress))
}
