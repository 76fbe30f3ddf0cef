/** Gives each upload the ID that the class page shows and `--set-time` takes. */
import { createHash } from 'node:crypto'
import { labCodeHasher } from '../grades/lab-code.ts'
import { uploadName, type LabSubmission } from '../submissions/lab-submission.ts'
import { formerTimes, mayBeSameUpload, timeOf } from '../submissions/upload.ts'
import { formatExactTime } from '../term/format-time.ts'

/** In class state 3, an upload may have no receipt yet. This then returns the ID that the next run will store. */
export function uploadId(upload: LabSubmission): string {
  return upload.receipt?.id ?? shortHash(`${legacyId(upload)} ${uploadName(upload)}`)
}

/**
 * Gives the new uploads a receipt. Copies, which have the same code and time, share an ID.
 *
 * @param own one student's uploads of one lab
 * @param readAt in ms since 1970
 */
export function withReceipts(own: readonly LabSubmission[], readAt: number): LabSubmission[] {
  const known = own.filter(({ receipt }) => receipt !== undefined)
  return own.map((upload) => {
    if (upload.receipt !== undefined) return upload
    const copy = known.find((each) => legacyId(each) === legacyId(upload))
    if (copy !== undefined) return { ...upload, receipt: copy.receipt }
    let id = uploadId(upload)
    // Another upload of this code may have had this time first.
    while (known.map(uploadId).includes(id)) id = shortHash(id)
    const received = { ...upload, receipt: { id, readAt, legacyId: legacyId(upload) } }
    known.push(received)
    return received
  })
}

/** @param own one student's uploads of one lab */
export function findUploads(id: string, own: readonly LabSubmission[]): LabSubmission[] {
  const found = own.filter((each) => uploadId(each) === id || legacyId(each) === id)
  return found.length > 0 ? found : own.filter((each) => formerLegacyIds(each).includes(id))
}

/**
 * Returns an ID that will find a listed upload once a class that lacks it has read the same files. Its own ID depends on
 * the owner and the time that it first had, and that class may also take it for one of its `stored` uploads.
 */
export function idAfterRereading(upload: LabSubmission, stored: readonly LabSubmission[]): string {
  const reread = { ...upload, receipt: undefined, firstSubmitted: upload.shownTime }
  const isKnown = stored.some((each) => uploadName(each) === uploadName(upload) && mayBeSameUpload(each, upload))
  return isKnown || uploadId(reread) !== uploadId(upload) ? legacyId(reread) : uploadId(upload)
}

/** Without a time, the option has a placeholder for the instructor to replace. */
export function setTimeOption(upload: LabSubmission, at?: number, timeZone?: string): string {
  return `--set-time ${uploadId(upload)}=${at === undefined ? 'TIME' : formatExactTime(at, timeZone).replace(' ', 'T')}`
}

/** The ID that identifies an upload in class state 3 until it has a receipt. It changes with the upload's time. */
function legacyId(upload: LabSubmission, time = upload.firstSubmitted): string {
  const owner = upload.owners?.[0]?.id ?? uploadName(upload)
  return shortHash(JSON.stringify([owner, upload.lab, labCodeHasher()(upload), time?.at]))
}

function formerLegacyIds(upload: LabSubmission): (string | undefined)[] {
  const times = [upload.shownTime, ...formerTimes(timeOf(upload))]
  return [upload.receipt?.legacyId, ...times.map((time) => legacyId(upload, time))]
}

function shortHash(text: string): string {
  return createHash('sha256').update(text).digest('hex').slice(0, 8)
}
