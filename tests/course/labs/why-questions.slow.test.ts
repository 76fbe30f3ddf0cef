import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { contractOf } from '../../../cli/grading/lab/contract-of.ts'
import { whyQuestions } from '../../../cli/grading/lab/lab-data.ts'
import { readManifests } from '../../../cli/grading/lab/manifest.ts'
import { copiedFiles } from '../../../cli/setup/student-repo/student-files.ts'
import { projectRoot } from '../../../cli/shared/project.ts'
import { examLabs } from '../../cli/support/sample-sheets.ts'

/** A class's repository has these files. Handouts and the sites' bundles are made from them too. */
const studentFiles = [...copiedFiles(readManifests()), ...globSync('labs/*/tasks.md', { cwd: projectRoot })]
  .filter((path) => /\.(?:ts|vue|md|json)$/.test(path))
  .map((path) => ({ path, text: readFileSync(join(projectRoot, path), 'utf8') }))
const findFiles = (pattern: RegExp) => studentFiles.filter(({ text }) => pattern.test(text)).map(({ path }) => path)

test.each(examLabs)("the topics of %s use exactly the lab's open questions", async (lab) => {
  const { syllabus } = await contractOf(lab)
  expect(new Set(syllabus!.topics.map(({ why }) => why))).toEqual(new Set(Object.keys(whyQuestions(lab))))
})

test("no file that students get contains one of the exam's model answers", () => {
  const answers = examLabs
    .flatMap((lab) => Object.values(whyQuestions(lab)))
    .flatMap(({ reason, consequence }) => [reason, consequence])
  // Source code may split a long string, so we look for its start.
  const starts = answers.map((answer) => answer.slice(0, 70).replace(/[^\w ]/g, '.'))
  expect(starts.length).toBeGreaterThan(0)
  expect(findFiles(new RegExp(starts.join('|')))).toEqual([])
})

test('no page imports from the solutions, which would put them in its bundle', () => {
  const importers = findFiles(/(?:from |import\(|glob\b.*\()'[./]*\/solutions\//)
  expect(importers.filter((path) => !path.startsWith('cli/'))).toEqual([])
})
