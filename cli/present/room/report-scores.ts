/** The part of `peerlab session report` that has the participants' names and scores. */
import { availableParallelism } from 'node:os'
import { relative } from 'node:path'
import { Temporal } from 'temporal-polyfill'
import { safeLine } from '../../../shared/safe-text.ts'
import { writeAtomically } from '../../../shared/write-atomically.ts'
import { bestReceipt, type Receipt, type Score } from '../../../stage/protocol/submissions.ts'
import { Store } from '../../../stage/session/store.ts'
import { scoresTable } from '../../../stage/submissions/session-submissions.ts'
import type { Participant, SubmissionLog } from '../../../stage/submissions/submission-log.ts'
import { runAll } from '../../class/grade-all.ts'
import { BatchProgress } from '../../shared/batch/progress.ts'
import { exitOnSignals } from '../../shared/batch/stop-signals.ts'
import type { Context } from '../../shared/context.ts'
import { csvRows } from '../../shared/csv-cells.ts'
import { columns, formatArgument, formatCount } from '../../shared/format.ts'
import { Scorer } from '../scoring/scorer.ts'
import { packSubmissions, participantId, rosterAsCsv } from '../scoring/submissions-download.ts'

type Results = ReadonlyMap<string, Pick<Receipt, 'score' | 'problem'>>

/** One participant's result for one lab. */
interface Cell {
  readonly best: Receipt | undefined
  /** Why versions that might be better have no score. The lab's score is then unknown. */
  readonly problems: readonly string[]
}

interface Row {
  readonly participant: Participant
  readonly cells: readonly Cell[]
  readonly total: number | undefined
}

/** @param base the start of the output files' paths */
export async function reportScores(context: Context, file: string, log: SubmissionLog, base: string): Promise<void> {
  const { out } = context
  const participants = [...log.participants.values()].sort((a, b) => a.name.localeCompare(b.name, 'en'))
  const labs = [...new Set(participants.flatMap(({ versions }) => versions.map(({ lab }) => lab)))].sort()
  writeAtomically(`${base}-submissions.zip`, packSubmissions(participants), { mode: 0o600 })
  writeAtomically(`${base}-roster.csv`, rosterAsCsv(participants), { mode: 0o600 })
  const results = await completeScores(context, participants, scoresTable(Store.snapshot(file)))
  const rows = participants.map((participant) => toRow(participant, labs, results))
  writeAtomically(`${base}-scores.csv`, scoresAsCsv(rows, labs), { mode: 0o600 })

  for (const line of ['', ...columns(toTable(rows, labs)), '', ...rows.flatMap(describeProblems)]) out.line(line)
  for (const sharing of Map.groupBy(participants, ({ computer }) => computer).values())
    if (sharing.length > 1)
      out.line(`These came from one computer, and may be one person: ${sharing.map(participantId).join(', ')}`)
  const path = (suffix: string): string => formatArgument(relative('.', `${base}-${suffix}`))
  if (rows.some(({ total }) => total === undefined))
    out.line('Those scores are empty in the CSV file. The command below tries again.')
  out.line(`Each score is the participant's best on the public tests. The table is also in ${path('scores.csv')}`)
  out.line('For reports and a similarity check, run this. To include hidden tests, add --key <file>.')
  if (labs.length > 1)
    out.line("Every lab counts toward everyone's total, so remove any from --labs that you didn't assign.")
  const command = [
    `npx peerlab class grade ${path('submissions.zip')} --roster ${path('roster.csv')}`,
    `--labs ${formatArgument(labs.join())} --time-zone ${Temporal.Now.timeZoneId()}`,
    // Without --anyway, one version that's only commented-out code would withhold its owner's grade.
    `--anyway --out ${path('grades')}`,
  ]
  out.line(`  ${command.join(' ')}`)
}

/** Grades the code that the server hasn't. We don't save those scores, because the server may still own the file. */
async function completeScores(
  context: Context,
  participants: readonly Participant[],
  saved: ReadonlyMap<string, Score>,
): Promise<Results> {
  const results = new Map<string, Pick<Receipt, 'score' | 'problem'>>()
  for (const [digest, score] of saved) results.set(digest, { score })
  const unscored = participants.flatMap(({ versions }) => versions).filter(({ digest }) => !saved.has(digest))
  const pending = [...new Map(unscored.map((version) => [version.digest, version])).values()]
  if (pending.length === 0) return results
  context.err.line(`Scoring ${formatCount(pending.length, 'submissions')} that the server didn't finish.`)
  exitOnSignals()
  const state = () => ({ parts: pending.length, done: results.size - saved.size })
  const progress = new BatchProgress(context, 'submissions', state)
  await runAll(
    pending,
    { createGrader: () => new Scorer(), jobs: availableParallelism(), signal: new AbortController().signal, progress },
    (scorer, version, signal) => scorer.score(version, signal),
    ({ digest }, result) => results.set(digest, result instanceof Error ? { problem: result.message } : result),
  )
  return results
}

function toRow(participant: Participant, labs: readonly string[], results: Results): Row {
  const cells = labs.map((lab): Cell => {
    const versions = participant.versions.filter((version) => version.lab === lab)
    const receipts = versions.map((version): Receipt => ({ ...version, ...results.get(version.digest) }))
    const best = bestReceipt(receipts)
    const hasFullScore = best !== undefined && best.score!.points === best.score!.maxPoints
    return { best, problems: hasFullScore ? [] : receipts.flatMap(({ problem }) => problem ?? []) }
  })
  const isKnown = cells.every(({ problems }) => problems.length === 0)
  const total = cells.reduce((sum, { best }) => sum + (best?.score!.points ?? 0), 0)
  return { participant, cells, total: isKnown ? total : undefined }
}

function toTable(rows: readonly Row[], labs: readonly string[]): string[][] {
  const hasTotal = labs.length > 1
  const lines = rows.map(({ participant, cells, total }) => [
    participantId(participant),
    safeLine(participant.name, 40),
    safeLine(participant.id, 40),
    ...cells.map(formatCell),
    ...(hasTotal ? [String(total ?? '')] : []),
  ])
  return [['Participant', 'Name', 'ID or email', ...labs, ...(hasTotal ? ['Total'] : [])], ...lines]
}

function formatCell({ best, problems }: Cell): string {
  if (problems.length === 0) return String(best?.score!.points ?? '-')
  return best === undefined ? 'not scored' : `${best.score!.points} or more`
}

function describeProblems({ participant, cells }: Row): string[] {
  const problems = new Set(cells.flatMap((cell) => cell.problems))
  return Array.from(problems, (problem) => `Couldn't score ${participantId(participant)}. ${safeLine(problem)}`)
}

function scoresAsCsv(rows: readonly Row[], labs: readonly string[]): string {
  const labColumns = labs.flatMap((lab) => [lab, `${lab}/version`, `${lab}/submitted_at`])
  const lines = rows.map(({ participant, cells, total }) => [
    participantId(participant),
    participant.name,
    participant.id,
    total,
    ...cells.flatMap(({ best, problems }) => {
      const counted = problems.length === 0 ? best : undefined
      return [counted?.score!.points, counted?.version, counted?.submittedAt]
    }),
  ])
  return csvRows([['id', 'name', 'id_or_email', 'score', ...labColumns], ...lines])
}
