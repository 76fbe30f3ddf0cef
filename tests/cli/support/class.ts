import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { Writable } from 'node:stream'
import type { SubmissionGrader } from '../../../cli/class/submission-grader.ts'
import type { Context } from '../../../cli/shared/context.ts'
import { makeReport, type LabReport, type TaskVerdict } from '../../../cli/grading/report.ts'
import { findManifest, type Manifest } from '../../../cli/grading/lab/manifest.ts'
import { Output } from '../../../cli/shared/output.ts'
import { medals } from '../../../course/labs/challenges.ts'
import { createTempDir } from '../../support/temp-dir.ts'

export const gossip = findManifest('03-gossip')

/** Writes files by relative path, creating directories as needed. */
export function writeFiles(folder: string, files: { readonly [path: string]: string | Uint8Array }): void {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), text)
  }
}

/** Creates a temporary directory that holds these files. */
export function dirWith(files: Parameters<typeof writeFiles>[1]): string {
  const dir = createTempDir()
  writeFiles(dir, files)
  return dir
}

/** Creates a context that captures stdout and stderr in one string. */
export function captureOutput(): { readonly context: Context; said(): string } {
  let text = ''
  const stream = new Writable({
    write: (chunk: Buffer, _, done) => {
      text += chunk.toString()
      done()
    },
  })
  const output = new Output(stream, true)
  return { context: { plain: true, out: output, err: output }, said: () => text }
}

export function reportOf(manifest: Manifest, verdicts: readonly TaskVerdict[]): LabReport {
  return makeReport(manifest, verdicts, {
    output: '',
    isolation: { inForce: [], missing: [], doesNotHold: [] },
    terms: { grader: '0.0.0', seeds: 'public' },
    gradedAt: '2026-11-21T00:00:00.000Z',
    seconds: 0,
  })
}

export interface KeywordGrader extends SubmissionGrader {
  /** The submissions that the fake grader has graded, in order. */
  readonly graded: readonly string[]
}

/**
 * A fake grader that runs no code: a task passes if the submitted file mentions its ID. `before` runs first and may
 * throw. If aborted, it reports missing verdicts, just as the real grader does.
 */
export function keywordGrader(before: (submission: string) => void | Promise<void> = () => undefined): KeywordGrader {
  const graded: string[] = []
  return {
    graded,
    grade: async ({ manifest, labSubmission, tasks = manifest.tasks.map(({ id }) => id), signal }) => {
      await before(labSubmission.submission)
      graded.push(labSubmission.submission)
      if (signal.aborted) return reportOf(manifest, [])
      const { text, loads } = readMainFile(labSubmission, manifest)
      const report = reportOf(
        manifest,
        tasks.map((task) =>
          labSubmission.trouble === undefined && loads && text.includes(task)
            ? { task, status: 'passed' }
            : { task, status: 'failed', message: `property  ${task} holds\n${text}` },
        ),
      )
      if (labSubmission.challenge === undefined) return report
      const { lab, files } = labSubmission.challenge
      const medal = medals.find((each) => files[0]?.text.includes(each)) ?? 'none'
      return { ...report, challenge: { lab, medal } }
    },
    close: async () => undefined,
  }
}

/** The fake grader can't load a file that starts with `import './helper.ts'` unless that helper is there. */
export function readMainFile({ files }, manifest): { text: string; loads: boolean } {
  const { text = '' } = files.find(({ path }) => path === manifest.files[0]) ?? {}
  const [, helper] = /^import '\.\/(.*)'/.exec(text) ?? []
  return { text, loads: helper === undefined || files.some(({ path }) => path === helper) }
}

/** Reads all files in a directory except the class database, keyed by relative path. */
export function filesOf(folder: string): { readonly [path: string]: string } {
  return Object.fromEntries(
    readdirSync(folder, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile() && !entry.name.startsWith('class.sqlite'))
      .map((entry) => join(entry.parentPath, entry.name))
      .sort()
      .map((path) => [path.slice(folder.length + 1).replaceAll('\\', '/'), readFileSync(path, 'utf8')]),
  )
}
