import { existsSync, realpathSync, statSync } from 'node:fs'
import { dirname, resolve } from 'node:path'
import { exitOnSignals } from '../shared/batch/stop-signals.ts'
import type { Context } from '../shared/context.ts'
import { CouldNotRun, exitCodes, WrongUse } from '../shared/failure.ts'
import { forLog } from '../grading/formats/format.ts'
import { askedReport } from '../grading/formats/report-file.ts'
import { safeLine } from '../../shared/safe-text.ts'
import { namedLab } from './asked-lab.ts'
import { foldersOf, labsFolder } from '../grading/lab/lab-folders.ts'
import { readManifests, type Manifest } from '../grading/lab/manifest.ts'
import { Grader } from '../grading/grader.ts'
import { readKey } from '../grading/key.ts'
import type { LabReport } from '../grading/report.ts'
import { showIsolation, showReport, showTotal } from './show-report.ts'

export interface GradeOptions {
  readonly submission?: string
  readonly json?: boolean
  /** What the report is made for: the name of one of {@link formats}. */
  readonly format?: string
  /** Where the report goes. */
  readonly out?: string
  /** A file with the instructor's key: judges in hidden networks as well. */
  readonly key?: string
  /** Asks questions on a run of the code, with their answers. */
  readonly questions?: boolean
}

/** `peerlab grade`: judges labs one after the other and prints the points. */
export async function gradeLabs(
  context: Context,
  labs: readonly string[],
  { submission, json = false, format, out, key, questions = false }: GradeOptions,
): Promise<void> {
  const named = new Map(labs.map(labToGrade).map((manifest) => [manifest.id, manifest]))
  const manifests = named.size > 0 ? [...named.values()] : readManifests().filter(({ graded }) => graded)
  const folder = submission === undefined ? undefined : checkFolder(submission)
  const asked = { format, out, json, key, submission: folder ?? labsFolder, labs: manifests.length }
  const file = askedReport({ ...asked, environment: process.env })
  const isShown = !json && (file === undefined || file.path !== undefined)
  const grader = new Grader(key === undefined ? {} : { key: readKey(key) })
  const reports: LabReport[] = []
  const broken: string[] = []
  exitOnSignals()
  try {
    for (const manifest of manifests) {
      if (context.err.isLive) context.err.write(`\rJudging ${manifest.id} …`)
      const report = await grader
        .grade(manifest, { folder: folder ?? foldersOf(manifest.id).work, questions })
        .catch((error: unknown) => error as Error)
      if (context.err.isLive) context.err.write('\r\u001b[K')
      if (report instanceof Error) {
        broken.push(`${manifest.id} could not be judged on this machine: ${safeLine(report.message)}.`)
        continue
      }
      reports.push(report)
      if (isShown) showReport(context, file === undefined ? report : forLog(report))
    }
  } finally {
    await grader.close()
  }
  if (isShown && reports[0] !== undefined) showIsolation(context, reports[0])
  if (broken.length > 0) {
    const wayOut = 'So there is no mark and no report. Try again; if the same happens, look into the file.'
    throw new CouldNotRun(broken.join('\n'), wayOut)
  }
  file?.write(reports, context)
  if (json) context.out.line(JSON.stringify(reports, null, 2))
  else if (isShown && reports.length > 1) showTotal(context, reports)
  const allPassed = reports.every(({ tasks }) => tasks.every(({ status }) => status === 'passed'))
  process.exitCode = allPassed || file?.failsWithTasks === false ? exitCodes.done : exitCodes.checksFailed
}

/** By its name, or by its folder, as shells complete it. A folder elsewhere has a submission in it. */
function labToGrade(text: string): Manifest {
  const folder = resolve(text)
  const isPath = /[\\/]/.test(text) && existsSync(folder)
  if (isPath && realpathSync(dirname(folder)) !== realpathSync(labsFolder)) {
    throw new WrongUse(`${text} is a folder outside of ${labsFolder}.`, `To judge its files, use --submission ${text}`)
  }
  return namedLab(text)
}

function checkFolder(submission: string): string {
  const folder = resolve(submission)
  if (!existsSync(folder))
    throw new WrongUse(`There is no folder ${folder}.`, "Use --submission with the folder of the lab's files.")
  if (!statSync(folder).isDirectory()) {
    throw new WrongUse(`${folder} is a file.`, 'Use --submission with the folder that contains it.')
  }
  return folder
}
