/**
 * The uploads to one assignment that Peerlab has been shown. Each counts at its true time, or at the time that the
 * instructor typed for it. The exceptions are histories that give Peerlab the same files as another history:
 *
 * 1. A typed time that arrives before its code looks like a correction, until that code arrives with it.
 * 2. Code and a time that are both new look like one upload, even if the student uploaded between the two fetches.
 * 3. Without a file ID, the same code twice in a row looks like one upload, so a new typed time corrects it.
 * 4. If a time moves later (a correction, or case 3) and then only the code changes, the time looks like that code's.
 * 5. If the code for a time in case 2 arrives after all, only the code has changed, so Peerlab may ask.
 */
import { isDeepStrictEqual } from 'node:util'

/** Work that has gone from every download still counts. */
function isUnlisted({ downloads }): boolean {
  const existing = downloads.filter(({ isDeleted }) => !isDeleted)
  return existing.length > 0 && existing.every((each) => each.isUnlisted)
}

export class ShownUploads {
  #records = []
  readonly #platform: string

  constructor(platform: string) {
    this.#platform = platform
  }

  /** Takes note of what the listed downloads and their times say about a student in this run. */
  show(student: number, downloads): void {
    const withWork = downloads.filter(({ rows }) => rows[student])
    for (const [record, sources] of Map.groupBy(withWork, (download) => this.#recordFor(student, download))) {
      const timed = sources.flatMap((download) => download.timeOf(student) ?? [])
      if (timed.length > 0) this.#giveTime(record, Math.min(...timed))
    }
  }

  forget(student: number): void {
    this.#records = this.#records.filter((record) => record.student !== student)
  }

  /** Returns each version of a lab that counts for these students. */
  versions(students: number[]) {
    return this.#records
      .filter((record) => students.includes(record.student) && !isUnlisted(record))
      .flatMap(({ upload, dates, times, staleTime, isMisdated }) => {
        // Moodle's times are never corrections, so the first one stands.
        const given = this.#platform === 'moodle' ? times[0] : times.at(-1)
        const isInDoubt = given === undefined && staleTime !== undefined
        // The stale time is only later than the true one if it was mistyped.
        const hour = isInDoubt ? Math.max(upload.hour, staleTime) : given
        return Object.entries(upload.code).map(([lab, { passed }]) => {
          return { lab, passed, hour: hour ?? dates[lab], isInDoubt, mayAsk: isInDoubt || isMisdated }
        })
      })
  }

  #recordFor(student: number, download) {
    const { upload, dates } = download.rows[student]
    const own = this.#records.filter((record) => record.student === student)
    const previous = own.findLast(({ downloads }) => downloads.includes(download))
    const looksSame = this.#platform !== 'canvas' && isDeepStrictEqual(previous?.upload.code, upload.code) // Case 3
    let record = looksSame ? previous : own.find((each) => each.upload === upload)
    if (record === undefined) {
      record = { student, upload, dates: { ...dates }, times: [], downloads: [] }
      this.#records.push(record)
    }
    if (previous) previous.downloads = previous.downloads.filter((each) => each !== download)
    record.downloads.push(download)
    return record
  }

  #giveTime(record, hour: number): void {
    const { student, upload, times } = record
    if (hour === (times.at(-1) ?? record.staleTime)) return
    const holder = this.#records.find((each) => each.student === student && each.times.at(-1) === hour)
    if (holder !== undefined && times.length === 0) {
      const cameFirst = holder.times.at(-2) < hour
      if (!cameFirst) {
        record.staleTime = hour
        return
      }
      holder.times.pop() // The end of case 1, or case 4
    }
    if (times.length === 0) record.isMisdated = hour !== upload.hour + upload.typo // Cases 2 and 4
    times.push(hour)
  }
}
