import { existsSync } from 'node:fs'
import { setTimeout as wait } from 'node:timers/promises'
import { mainLabOf } from '../../course/labs/challenges.ts'
import { isUntouchedLab } from '../../course/labs/untouched.ts'
import { safeLine } from '../../shared/safe-text.ts'
import type { LabWork, LabWorkReceipt } from '../../stage/protocol/messages.ts'
import { describeBetterVersions, describePerson, describeScore } from '../../stage/protocol/submissions.ts'
import { retryNotice, storageNotice, unsupportedNotice } from '../../stage/protocol/submissions.ts'
import type { Receipt, Submission, Submitted } from '../../stage/protocol/submissions.ts'
import { challengeFor } from '../grading/challenge.ts'
import { foldersOf } from '../grading/lab/lab-folders.ts'
import { findManifest, type Manifest } from '../grading/lab/manifest.ts'
import type { Context } from '../shared/context.ts'
import { ExecutionError, inputRequiredError, UsageError, type CliError } from '../shared/failure.ts'
import { formatArgument } from '../shared/format.ts'
import { workspaceRoot } from '../shared/project.ts'
import { trackChecks } from './checks-digest.ts'
import { fileToEdit } from './next-step.ts'
import { resolveSession, type LabSession } from './room.ts'
import { currentLab, readLabFiles, requireSession, sendLabWork } from './upload.ts'

export interface SubmitOptions extends Pick<Submission, 'name' | 'id'> {
  readonly session?: string
  readonly correction?: boolean
  readonly someoneElse?: boolean
}

const scorePollIntervalMs = 1000

/** Implements `peerlab lab submit`, which stores a lab on the presenter's computer, and waits for its score. */
export async function submitLab({ out }: Context, labName: string | undefined, options: SubmitOptions): Promise<void> {
  // The session's own name is public, so this one stays out of it.
  const { name, id, correction, someoneElse, ...address } = options
  const joined = resolveSession(address)
  const lab = findManifest(mainLabOf(currentLab(labName).id))
  if (!lab.graded) throw new UsageError(`Lab ${lab.id} isn't graded.`, 'To list the labs, run: npx peerlab lab list')
  if (correction && someoneElse)
    throw new UsageError("--correction can't be combined with --someone-else.", 'Remove one of them.')
  const change = (correction && 'correction') || (someoneElse && 'someone-else') || undefined
  const session = requireSession(joined, `submit ${lab.id} --name "Your Name"`)
  const { version, submitted, checks } = await upload(session, lab, { name, id, change, files: readWork(lab) })
  const receiptIn = ({ receipts }: Submitted): Receipt => receipts[version - 1]!
  const who = describePerson(submitted)
  const time = new Date(receiptIn(submitted).submittedAt).toLocaleString()
  out.line(safeLine(`The presenter has version ${version} of ${lab.id} from ${who}, received at ${time}.`, 400))
  out.line(storageNotice)
  const outdated = trackChecks(lab, session)(checks)
  if (outdated !== undefined) out.line(outdated)

  const isWaiting = (latest: Submitted): boolean => (receiptIn(latest).score ?? receiptIn(latest).problem) === undefined
  if (isWaiting(submitted))
    out.line('Waiting for the score. You can press Ctrl+C, because your code is already stored.')
  let latest: Submitted | undefined = submitted
  while (latest !== undefined && isWaiting(latest)) latest = await poll(session, lab, version)
  if (latest === undefined) return out.line('Lost contact with the session. To get the score, run this command again.')
  for (const line of describeResult(receiptIn(latest), latest.receipts)) out.line(safeLine(line, 600))
}

/** Like a download from the practice site, this leaves out a lab or a challenge that's still the starter. */
function readWork(lab: Manifest): Submission['files'] {
  const challenge = challengeFor(lab.id)
  const edited = (challenge === undefined ? [lab] : [lab, challenge]).filter(
    ({ id }) => existsSync(foldersOf(id).work) && !isUntouchedLab(workspaceRoot, id),
  )
  if (edited.length > 0) return Object.fromEntries(edited.map((each) => [each.id, readLabFiles(each)]))
  throw new UsageError(`You haven't edited ${fileToEdit(lab)} yet.`, `To start, run: npx peerlab lab watch ${lab.id}`)
}

async function upload(
  session: LabSession,
  lab: Manifest,
  submission: Submission,
): Promise<{ version: number; submitted: Submitted; checks: string | undefined }> {
  const send = (work: Pick<LabWork, 'submission'>): Promise<LabWorkReceipt> =>
    sendLabWork(session, { lab: lab.id, ...work })
      // The response may have been lost. Sending again is safe, because the same code is stored only once.
      .catch((error: CliError) =>
        error instanceof UsageError ? Promise.reject(error) : sendLabWork(session, { lab: lab.id, ...work }),
      )
      .catch((error: CliError) => {
        throw withFallback(lab, error instanceof UsageError ? 'Not submitted.' : 'No receipt.', error)
      })
  if (
    submission.name === undefined &&
    (submission.change === 'someone-else' || (await send({})).submitted === undefined)
  ) {
    const command = `npx peerlab lab submit ${lab.id} --name "Your Name"`
    throw new UsageError(
      'Your first submission needs a name, which only the presenter sees.',
      `Run: ${command}\nIf you have a student ID or an email address, add it with --id.`,
    )
  }
  const { version, submitted, needsChange, checks } = await send({ submission })
  if (needsChange) throw askAboutChange(lab, submission, submitted!)
  if (version === undefined || submitted === undefined)
    throw withFallback(lab, 'Not submitted.', { message: unsupportedNotice })
  return { version, submitted, checks }
}

function askAboutChange(lab: Manifest, { name, id }: Submission, last: Submitted): CliError {
  const option = (flag: string, value: string | undefined): string =>
    value === undefined ? '' : ` ${flag} ${formatArgument(value)}`
  const command = (shownName: string | undefined): string =>
    `npx peerlab lab submit ${lab.id}${option('--name', shownName)}${option('--id', id)}`
  return inputRequiredError(
    safeLine(`Not submitted yet. This workspace last submitted as ${describePerson(last)}. Is that you?`, 400),
    `If it is, correct your name or ID with: ${command(name)} --correction\n` +
      `If you're someone else, run: ${command(name ?? 'Your Name')} --someone-else`,
  )
}

function withFallback(
  { id }: Manifest,
  outcome: string,
  { message, fix }: Pick<CliError, 'message'> & Partial<CliError>,
): CliError {
  const fallback = `If you can't submit, give the presenter a copy of ${foldersOf(id).work} instead.`
  return new ExecutionError(`${outcome} ${message}`, fix === undefined ? fallback : `${fix}\n${fallback}`)
}

/** Returns undefined if the server is unreachable, or has moved on to another session. */
async function poll(session: LabSession, { id }: Manifest, version: number): Promise<Submitted | undefined> {
  await wait(scorePollIntervalMs)
  const { submitted } = (await sendLabWork(session, { lab: id }).catch(() => undefined)) ?? {}
  return submitted?.receipts[version - 1] && submitted
}

function describeResult({ score, problem }: Receipt, receipts: readonly Receipt[]): string[] {
  if (score === undefined) return [`Stored, but not scored. ${problem}`, retryNotice]
  const failure = score.failure === undefined ? [] : [score.failure]
  return [`Score: ${describeScore(score)}.`, ...failure, ...describeBetterVersions(score, receipts)]
}
