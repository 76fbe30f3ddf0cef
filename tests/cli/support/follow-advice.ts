/** An instructor who reads what Peerlab says about submission times, looks up the truth, and does as it advises. */
import assert from 'node:assert/strict'
import { uploadId } from '../../../cli/class/history/upload-ids.ts'
import { readStoredClass } from '../../../cli/class/history/state.ts'
import { findManifest } from '../../../cli/grading/lab/manifest.ts'
import { readMainFile } from './class.ts'
import { dateOf, hourOf } from './term-directory.ts'

/** Matches a line about a stored upload, or a finding and its `--set-time` option. */
const namedUpload = /^ +upload (\w+) is stored.*|^.*\n.*--set-time (\w+)=.*/gm

/** Returns the students that the review list and the questions name, each with the lines under their name. */
export function readEntries(model, output: string) {
  const entries = output.matchAll(/^ {2}\S.* \((\d+)\), (.*)\n((?: {4}.*\n)+)/gm)
  return Array.from(entries, ([, id, status, text]) => ({
    student: model.students.findIndex((each) => each.id === id),
    assignment: model.listed.find(({ work }) =>
      work?.labs.some((lab) => (status.includes(':') ? status : text).includes(lab)),
    ),
    isQuestion: status === 'no grade yet' || /its time (?:is|was)/.test(text),
    status,
    text,
  }))
}

/** Edits the files, and returns the options for the next run. Returns undefined if every time that Peerlab named is right. */
export function followAdvice({ model, directory }, entries) {
  const missing = entries.find(({ text }) => text.includes("the download doesn't contain"))
  if (missing !== undefined) {
    model.fetchMissing(missing.assignment, missing.student)
    return {}
  }
  const named = entries.flatMap((entry) =>
    Array.from(entry.text.matchAll(namedUpload), ([advice, stored, timed]) => [entry, advice, stored ?? timed]),
  )
  const { uploads = [] } = named.length > 0 ? readStoredClass(directory.at(directory.names.results)) : {}
  const options = { setTime: new Set(), resetTimes: new Set() }
  for (const [{ assignment, text }, advice, id] of named) {
    // The database stands in for the instructor's eyes, by telling us which code an ID is about.
    const upload = uploads.find((each) => uploadId(each) === id)
    assert(upload, `No upload has the ID in: ${advice}`)
    const owner = model.students.findIndex((each) => each.id === upload.owners[0].id)
    const versions = assignment.work.shown.versions([owner], upload.lab)
    const main = readMainFile(upload, findManifest(upload.lab))
    const same = versions.filter(({ version, passed }) => main.text.includes(version) && main.loads === passed > 0)
    // That code shouldn't count at any time.
    if (same.length === 0 && text.includes(`--upload ${id}`)) {
      directory.withdraw(text)
      return {}
    }
    const trueHour = Math.min(...same.map((each) => each.trueHour))
    const isQuestion = /its time (?:is|was)/.test(advice)
    if (!isQuestion && hourOf(upload.firstSubmitted.at) === trueHour) continue
    // An edit to the files changes the IDs, so it gets a run of its own.
    if (advice.includes('update the time') && model.updateTimes(assignment, owner)) return {}
    const [, inFiles, reset] = /files say (.*)\n.*--reset-times (\S+)/.exec(text) ?? []
    if (hourOf(Date.parse(inFiles)) === trueHour) options.resetTimes.add(reset)
    else options.setTime.add(`${id}=${dateOf(trueHour).toISOString()}`)
  }
  const used = Object.entries(options).filter(([, values]) => values.size > 0)
  return used.length === 0
    ? undefined
    : Object.fromEntries(used.map(([name, values]) => [name, [...values].join('\n')]))
}
