/** The class page's list of every stored upload. */
import { basename } from 'node:path'
import { html, type Markup } from '../../../shared/html.ts'
import { formatCount, formatNumber } from '../../shared/format.ts'
import type { UploadRow } from '../history/upload-rows.ts'
import { uploadId } from '../history/upload-ids.ts'
import { displayName } from '../roster/student.ts'
import type { SubmissionTime, UploadState } from '../submissions/lab-submission.ts'
import { timeOf } from '../submissions/upload.ts'
import { describeTime } from '../term/format-time.ts'
import { tablePanel } from './html-page.ts'
import { collapsed } from './lab-section.ts'

const exclusions: { readonly [state in UploadState]?: string } = {
  unlisted: 'unlisted download',
  moved: 'moved to another student',
  replaced: 'replaced',
  untimed: 'untimed: it came with another upload’s time',
  disputed: 'disputed: withdraw it if it’s another student’s',
}

export function historySection(rows: readonly UploadRow[], timeZone: string | undefined): Markup | null {
  if (rows.length === 0) return null
  const headers = ['student', 'ID', 'submitted', 'score', 'in today’s files', 'counts']
  const labs = [...Map.groupBy(rows, ({ upload }) => upload.lab)].map(([lab, own]) => {
    const table = tablePanel(
      headers,
      own.map((row) => renderRow(row, timeZone)),
      'grades answers history',
    )
    const count = new Set(own.map(({ upload }) => upload)).size
    return collapsed(`${lab}: ${formatCount(count, 'uploads')}`, table)
  })
  return html`<h2 id="history">Stored uploads</h2>
    <p class="soft">
      A student’s best stored upload counts, even if your files no longer have it. To change an upload’s time, grade
      again with <code>--set-time ID="YYYY-MM-DD HH:MM"</code>. To delete a wrong upload, run
      <code>npx peerlab class withdraw STUDENT --upload ID --out RESULTS_DIRECTORY</code>, which makes a backup first.
    </p>
    <div>${labs}</div>`
}

function renderRow(row: UploadRow, timeZone: string | undefined): Markup {
  const { student, upload, points, score, result } = row
  const time = timeOf(upload)
  const ungraded = upload.missing === 'untouched' ? 'starter code' : 'not graded'
  const penalty = points === score ? undefined : `${formatNumber(points!)} if on time`
  const name = upload.submission === student?.id ? undefined : upload.submission
  const absence = row.hasDownload ? 'no' : 'not read today'
  const exclusion = result === 'overridden' ? 'grade set by hand' : exclusions[upload.state ?? 'listed']
  const download = upload.download && `${upload.isArchived ? 'was in' : 'in'} ${basename(upload.download)}`
  return html`<tr>
    <td>${student ? displayName(student) : 'Not in the roster'} ${note(name)}</td>
    <td><code>${uploadId(upload)}</code></td>
    <td>${time.at === null ? 'unknown' : html`${describeTime(time.at, timeZone)} ${note(describeSource(time))}`}</td>
    <td data-label="score">${score === undefined ? ungraded : formatNumber(score)} ${note(penalty)}</td>
    <td data-label="in files">${upload.isArchived ? absence : 'yes'} ${note(download)}</td>
    <td data-label="counts">${result === 'counted' ? html`<b>yes</b>` : 'no'} ${note(exclusion)}</td>
  </tr>`
}

function note(text: string | undefined): Markup | null {
  return text ? html`<small>${text}</small>` : null
}

function describeSource({ from, isExported, setWhile }: SubmissionTime): string {
  if (setWhile !== undefined) return 'from --set-time'
  if (from === 'files') return 'from the file’s date'
  if (from === 'platform') return 'from the download'
  if (from === '') return 'from an earlier run’s files'
  if (isExported === undefined) return 'from the roster or --set-time'
  return isExported ? 'from the worksheet' : 'from the roster'
}
