/** Checks what Peerlab says about a student's code against what they really submitted. */
import assert from 'node:assert/strict'
import { uploadId } from '../../../cli/class/history/upload-ids.ts'
import { findManifest } from '../../../cli/grading/lab/manifest.ts'
import { readMainFile } from './class.ts'
import { hourOf } from './term-directory.ts'

/** Each pattern has the upload's ID, and any time that the claim is about. */
const claims = [
  [/upload (?<id>\w+) is stored .* other work has taken its place/g, ({ listed }) => !listed],
  [/--upload (?<id>\w+)/g, ({ listed }) => !listed],
  [
    /upload (?<id>\w+) is stored .* the same code for this lab at (?<time>.*)/g,
    ({ listed, hadTime }) => listed && hadTime,
  ],
  [/upload (?<id>\w+) is stored .* but the files (?:say|also give)/g, ({ listed }) => listed],
  [/an earlier run had (?<time>.*) for it\n.*--set-time (?<id>\w+)/g, ({ hadTime }) => hadTime],
  [/had it with a file date of (?<time>.*)\n.*--set-time (?<id>\w+)/g, ({ hadTime }) => hadTime],
] as const

/** @param uploads the stored uploads, which only tell us what code an ID is about */
export function checkCodeClaims(model, { assignment, student, text }, uploads): void {
  for (const [pattern, isTrue] of claims) {
    for (const { 0: claim, groups } of text.matchAll(pattern)) {
      const { work } = assignment
      // The model doesn't remember what was shown before a swap.
      if (work.hasSwapped) return
      const upload = uploads.find((each) => uploadId(each) === groups.id)
      const { lab } = upload
      const main = readMainFile(upload, findManifest(lab))
      const isSame = (code): boolean => code && main.text.includes(code.version) && main.loads === code.passed > 0
      const team = model.teamOf(assignment, student)
      const hours = work.shown.history(team, lab).flatMap((each) => (isSame(each) ? each.hours : []))
      const facts = {
        listed: work.listed.some(({ rows }) => team.some((member) => isSame(rows[member]?.upload.code[lab]))),
        // Times are printed in whole minutes.
        hadTime: [...hours, ...work.setHours].some((hour) => Math.abs(hour - hourOf(Date.parse(groups.time))) < 1 / 60),
      }
      assert(isTrue(facts), `This is false, given ${JSON.stringify(facts)}: ${claim}`)
    }
  }
}
