/** What the students really uploaded to a lab assignment, and the downloads that the instructor has made of it. */
import { ShownUploads } from './shown-uploads.ts'

/** The first tasks of each lab. */
export const taskPoints = {
  '03-gossip': { deliver: 10, spread: 15, once: 10, ttl: 10, fanout: 10, 'bad-input': 5 },
  '04-partitions': { merge: 15, laws: 10, digest: 10, write: 5, heal: 10, restart: 10 },
  '05-eclipse': { place: 10, groups: 10, secret: 5, restart: 10, dead: 5, choose: 10 },
}

/** The helper that a lab imports, and the files beside it. */
const layouts = {
  'in place': { imports: './utils.ts', extras: ['utils.ts'] },
  flattened: { imports: './lib/utils.ts', extras: ['utils.ts'] },
  forgotten: { imports: './utils.ts', extras: [] },
  misnamed: { imports: './utils.ts', extras: ['helper.ts'] },
}

const fileChanges = {
  'add a file': (extras) => [...extras, extras.includes('utils.ts') ? 'scratch.ts' : 'utils.ts'],
  'delete a file': (extras) => extras.slice(0, -1),
  'rename a file': (extras) =>
    extras.map((name) => ({ 'helper.ts': 'utils.ts', 'utils.ts': 'helper.ts' })[name] ?? name),
}

/** Code passes none of the tasks that it solves unless its helper is there. */
function withExtras(code, extras: string[] = []) {
  return {
    ...code,
    extras: [...new Set(extras)],
    passed: code.imports && !extras.includes('utils.ts') ? 0 : code.solved,
  }
}

class Download {
  /** Each student's latest upload when the code was fetched, with its files' dates. */
  rows = []
  /** Each student's latest upload when the times were fetched. */
  timed = []
  /** The wrong hours in its times, by student. An undefined one is an empty cell. */
  slips = {}
  /** 1 or -1 if its times are the next or the previous week's. */
  otherWeek = 0
  /** Whether the last run that read a student's time read a wrong one. */
  shownSlips = []
  isDeleted = false
  /** What the download calls each student. */
  labels = []
  isUnlisted = false
  /** Its path in the last run, if that run listed it. */
  gradedPath: string | undefined
  path: string

  constructor(path: string) {
    this.path = path
  }

  timeOf(student: number): number | undefined {
    return student in this.slips ? this.slips[student] : this.timed[student]?.hour
  }
}

/** Times are in hours since the first deadline. An action returns its line in the story, or nothing if it can't apply. */
export class LabUploads {
  uploads = [[], [], []]
  downloads: Download[] = []
  shown = new ShownUploads()
  /** The times that the instructor has given with `--set-time`. */
  setHours: number[] = []
  hasSlipped = false
  hadOtherWorksheet = false
  hasSwapped = false
  #isCopied = false
  #deletedTimes = []
  #fileId = 9000

  constructor({ platform, labs, dueHour, hasTimes, hasExtraFiles }) {
    Object.assign(this, { platform, labs, dueHour, hasTimes, hasExtraFiles })
  }

  get listed(): Download[] {
    return this.downloads.filter(({ isUnlisted }) => !isUnlisted)
  }

  /** Peerlab may only ask about students whose code and time haven't arrived together. */
  mayAsk(students: number[]): boolean {
    const isPartial = (download): boolean =>
      students.some((each) => download.rows[each]?.upload.hour !== download.timeOf(each))
    return (this.hasTimes && this.listed.some(isPartial)) || this.shown.hasMismatch(students)
  }

  upload({ student, source, result, skippedLab, files }, hour: number): string {
    const { helper, hasReport, change } = this.hasExtraFiles ? files : {}
    const own = this.uploads[student]
    const id = (this.#fileId += 10)
    const last = own.at(-1)?.code
    const labs = this.labs.filter((_, i) => this.labs.length === 1 || this.hasExtraFiles || i !== skippedLab)
    const write = (lab: string, i: number) => {
      const solved = i === 0 ? result : 7 - result
      const code = withExtras({ version: `v${id}`, solved, ...layouts[helper] }, layouts[helper]?.extras)
      // An old copy that was better would be graded instead.
      const keepsCopy = change === 'keep an old copy' && code.passed > last?.[lab]?.solved
      return [lab, keepsCopy ? { ...code, oldCopy: last[lab] } : code]
    }
    const edit = ([lab, code]) => [lab, withExtras({ ...code, oldCopy: undefined }, fileChanges[change](code.extras))]
    const written = last && change in fileChanges ? Object.entries(last).map(edit) : labs.map(write)
    const reused = { same: own.at(-1), earlier: own.at(-2), copied: this.uploads[0].at(-1) }[source]
    const code = { ...(this.platform === 'git' && last), ...(reused?.code ?? Object.fromEntries(written)) }
    own.push({ id, attempt: own.length, hour, code, reports: hasReport ? ['report.pdf'] : [] })
    return `uploads ${JSON.stringify(code).replaceAll('"', '')}${hasReport ? ' and a report' : ''} at hour ${hour}`
  }

  /** Overwrites the newest download, or lists a new one, whose times start as a copy of the last one's. */
  fetch({ parts, isNew }, hour: number, newPath: string): string {
    const last = this.downloads.at(-1)
    const isAdded = last === undefined || last.isUnlisted || (isNew && parts !== 'times')
    if (isAdded)
      this.downloads.push(Object.assign(new Download(newPath), { timed: [...(last?.timed ?? this.#deletedTimes)] }))
    const download = this.downloads.at(-1)
    const latest = this.uploads.map((own) => own.at(-1))
    const hasTimes = this.hasTimes && parts !== 'code'
    const hasCode = isAdded || !hasTimes || parts === 'both'
    if (hasTimes) download.timed = latest
    if (hasCode) download.rows = latest.map((upload, i) => upload && this.#save(upload, download.rows[i], hour + i / 8))
    if (hasCode && this.platform !== 'git') download.labels = []
    const fetched = [hasCode && 'code', hasTimes && 'times'].filter(Boolean).join(' and ')
    return `fetch the ${fetched} ${isAdded ? 'as' : 'over'} ${download.path} at hour ${hour}`
  }

  typeTimes(): string | undefined {
    if (this.hasTimes) return undefined
    for (const each of this.downloads) each.timed = each.rows.map((row) => row?.upload)
    this.hasTimes = true
    return 'type the times'
  }

  /** Makes a mistake in the times of the newest download. */
  slip({ kind, student, hours }): string | undefined {
    const download = this.listed.at(-1)
    if (download === undefined || this.hasSwapped) return undefined
    const times = [0, 1, 2].map((each) => (download.timed[each] ?? download.rows[each]?.upload)?.hour ?? this.dueHour)
    const next = (student + 1) % 3
    download.otherWeek = kind === "another week's times" ? Math.sign(hours) : 0
    download.slips = {
      "another week's times": { ...times.map((hour) => hour + Math.sign(hours) * 168.25) },
      'a time in the wrong row': { [student]: times[next], [next]: undefined },
      'a mistyped date': { [student]: times[student] + hours },
      'an empty cell': { [student]: undefined },
    }[kind]
    // On Moodle, an empty cell leaves the worksheet's own time.
    if (this.platform === 'moodle')
      for (const each of [0, 1, 2]) if (download.slips[each] === undefined) delete download.slips[each]
    this.hasSlipped = true
    return `slip in ${download.path}: ${kind}, giving hours ${[0, 1, 2].map((each) => download.timeOf(each)).join()}`
  }

  /** Puts the wrong code in the newest download, under the right names and times. Returns what undoes that. */
  mixUpCode({ kind, student }): (() => void) | undefined {
    const download = this.listed.at(-1)
    const { rows = [] } = download ?? {}
    const next = (student + 1) % 3
    if (!rows[student] || !rows[next]) return undefined
    const finished = Object.fromEntries(this.labs.map((lab) => [lab, withExtras({ version: 'finished', solved: 6 })]))
    const wrongCode = {
      'later code': { [student]: finished },
      "another student's code": { [student]: rows[next].upload.code },
      'swapped code': { [student]: rows[next].upload.code, [next]: rows[student].upload.code },
    }[kind]
    download.rows = rows.map((row, i) =>
      i in wrongCode ? this.#save({ ...row.upload, code: wrongCode[i] }, row, row.upload.hour + 1) : row,
    )
    return () => (download.rows = rows)
  }

  putRight(): void {
    for (const download of this.downloads) Object.assign(download, { slips: {}, otherWeek: 0 })
  }

  /** Deleting one download while adding or moving another would look like a move, so a run has to come between. */
  delete(position: number): string | undefined {
    const download = this.listed.at(position)
    if (download === undefined || this.listed.some(({ path, gradedPath }) => path !== gradedPath)) return undefined
    if (download.shownSlips.includes(true)) return undefined
    download.isDeleted = true
    this.downloads = this.downloads.filter((each) => each !== download)
    this.#deletedTimes = download.timed
    return `delete ${download.path}`
  }

  /** A download that was moved and unlisted at once would look deleted. */
  toggleListing(position: number): string | undefined {
    const download = this.downloads.find(({ isUnlisted }) => isUnlisted) ?? this.downloads.at(position)
    const canUnlist =
      this.listed.length > 1 && download.path === download.gradedPath && !download.shownSlips.includes(true)
    if (!download?.isUnlisted && !canUnlist) return undefined
    download.isUnlisted = !download.isUnlisted
    return `${download.isUnlisted ? 'unlist' : 'list'} ${download.path}`
  }

  /** Two students' only uploads turn out to have been in each other's directories. */
  swap(a: number, b: number): string | undefined {
    const [download, ...others] = this.downloads
    const codes = this.uploads.flat().map(({ code }) => JSON.stringify(code))
    const isOnly = (student: number): boolean => this.uploads[student].length === 1 && download?.rows[student]
    if (this.platform !== 'git' || others.length > 0 || new Set(codes).size < codes.length) return undefined
    if (!isOnly(a) || !isOnly(b) || download.path !== download.gradedPath || this.#isCopied) return undefined
    for (const list of [this.uploads, download.rows, download.timed]) [list[a], list[b]] = [list[b], list[a]]
    for (const student of [a, b]) this.shown.forget(student)
    download.labels = []
    this.hasSwapped = true
    return 'swaps directories with the next student'
  }

  /** Copying the class gives every file a new date. */
  copy(hour: number): void {
    if (this.hasSwapped) return
    this.#isCopied = true
    for (const row of this.downloads.flatMap(({ rows }) => rows).filter(Boolean))
      for (const lab of Object.keys(row.dates)) row.dates[lab] = hour
  }

  /** A pull only touches the files that have changed. */
  #save(upload, before, hour: number) {
    const isKept = (lab: string): boolean => this.platform === 'git' && before?.upload.code[lab] === upload.code[lab]
    const dates = Object.keys(upload.code).map((lab) => [lab, isKept(lab) ? before.dates[lab] : hour])
    return { upload, dates: Object.fromEntries(dates) }
  }
}
