/**
 * What Peerlab has been shown of one assignment's uploads. An upload counts at its true time. Until it has been shown
 * with that time, Peerlab may also believe any other that came with it, unless the files have given that one away as
 * too early: a slip that has been put right, or the time of an upload that it already knew.
 */
import { isDeepStrictEqual } from 'node:util'

export class ShownUploads {
  /** One for each download that has had an upload. */
  #sightings = []

  /** Takes note of what the listed downloads and their times say about a student in this run. */
  show(student: number, downloads): void {
    for (const download of downloads.filter(({ rows }) => rows[student])) {
      const { upload, dates } = download.rows[student]
      const own = this.#sightings.filter((each) => each.student === student)
      let sighting = own.find((each) => each.download === download && each.upload === upload)
      if (sighting === undefined) {
        sighting = { student, download, upload, believable: new Set(), hours: new Set(), fileDates: [] }
        this.#sightings.push(sighting)
      }
      for (const each of own) if (each.download === download) each.isOverwritten = each !== sighting
      const hour = download.timeOf(student)
      const isKnown = own.some((each) => each.upload.hour === hour && each.hours.has(hour))
      const isTooEarly = hour < upload.hour && (isKnown || student in download.slips)
      if (hour === undefined) sighting.dates ??= { ...dates }
      else if (!isTooEarly) sighting.believable.add(hour)
      sighting.hours.add(hour)
      sighting.fileDates.push(...Object.values(dates))
    }
  }

  /** Returns these students' versions of a lab, each with every time and file date that it has been shown with. */
  history(students: number[], lab: string) {
    const own = this.#sightings.filter(({ student, upload }) => students.includes(student) && upload.code[lab])
    return own.map(({ upload, hours, fileDates }) => ({ ...upload.code[lab], hours: [...hours, ...fileDates] }))
  }

  forget(student: number): void {
    this.#sightings = this.#sightings.filter((each) => each.student !== student)
  }

  /** Whether one of these students' uploads has ever come with a time that wasn't its own. */
  hasMismatch(students: number[]): boolean {
    const own = this.#sightings.filter(({ student }) => students.includes(student))
    return own.some(({ upload, hours }) => [...hours].some((hour) => hour !== undefined && hour !== upload.hour))
  }

  /** Whether the instructor has deleted a download with one of these students' uploads. */
  hasDeleted(students: number[]): boolean {
    return this.#sightings.some(({ student, download }) => students.includes(student) && download.isDeleted)
  }

  /** Whether one of these students' uploads has ever come without a time, or the same code has come with two. */
  hasUnclearTime(students: number[]): boolean {
    const own = this.#sightings.filter(({ student }) => students.includes(student))
    const isRepeat = (a, b): boolean =>
      a.hour !== b.hour && Object.keys(a.code).some((lab) => a.code[lab].version === b.code[lab]?.version)
    return own.some(({ upload, hours }) => hours.has(undefined) || own.some((each) => isRepeat(upload, each.upload)))
  }

  /** Returns these students' versions of a lab, with the hours that each may count at. Infinity leaves it out. */
  versions(students: number[], lab: string) {
    const own = this.#sightings.filter(({ student, upload }) => students.includes(student) && upload.code[lab])
    const unlisted = own.filter(({ download, isOverwritten }) => download.isUnlisted && !isOverwritten)
    return own.flatMap((sighting) => {
      if (unlisted.includes(sighting)) return []
      const { download, upload, believable, dates, isOverwritten } = sighting
      const others = believable.has(upload.hour) ? [] : [...believable, dates?.[lab] ?? upload.hour]
      // Unlisting code can also mean the earlier copies of it that have gone.
      const isGone = download.isDeleted || isOverwritten
      if (isGone && unlisted.some((each) => isDeepStrictEqual(each.upload.code, upload.code))) others.push(Infinity)
      return { ...upload.code[lab], trueHour: upload.hour, hours: [upload.hour, ...others] }
    })
  }
}
