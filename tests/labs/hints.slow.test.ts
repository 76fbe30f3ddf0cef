import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { assert, expect, test } from 'vitest'
import { mistakesOf } from '../../cli/grading/lab/contract-of.ts'
import { readManifests } from '../../cli/grading/lab/manifest.ts'
import { checkTypes } from '../../cli/labs/check-types.ts'
import { projectRoot } from '../../cli/shared/project.ts'
import { answerVersions, checkAnswers } from '../../cli/labs/course/answer-versions.ts'
import { checkHints } from '../../cli/labs/course/check-hints.ts'
import { checkRules, mustListRules, readRules } from '../../cli/labs/course/check-rules.ts'
import { checkTaskTexts } from '../../cli/labs/course/check-steps.ts'
import { updatedReadme } from '../../cli/labs/course/generated-readme.ts'
import { readLabText } from '../../cli/labs/read-lab-text.ts'
import { hasCodeBlock } from '../../course/labs/code-spans.ts'
import { longLines } from '../../tools/labs/long-lines.ts'
import { createTempDir } from '../support/temp-dir.ts'

const labs = readManifests()

// `module check` grades each step.
test.each(labs)('the answers of $id lead to its reference solution', (lab) => {
  const problem = checkAnswers(lab)
  assert(problem === undefined, `${problem}\nTo update it, run: npm run generate -- ${lab.id} --write-solution`)
})

test.each(labs)('the starter, answers, and solution of $id fit in 80 columns', (lab) => {
  expect(longLines(lab), 'Wrap these lines').toEqual([])
})

// `module check` also finds these problems, but it grades the lab too, which a reworded task doesn't need.
test.each(labs)('the tasks of $id are short, and have hints and a known-wrong solution for each rule', async (lab) => {
  let problem = checkHints(lab)
  if (lab.tasks.some(({ opens }) => opens !== undefined)) problem ??= checkTaskTexts(lab)
  const rules = readRules(lab)
  if (rules.size > 0 || mustListRules(lab)) problem ??= checkRules(lab, rules, await mistakesOf(lab.id))
  assert(problem === undefined, `${problem}\nCorrect that in labs/${lab.id}/tasks.md.`)
})

test.each(labs)('in $id, only answers have code blocks', (lab) => {
  const hints = readLabText(lab).tasks.flatMap((task) => task.hints)
  expect(hints.filter(({ text, isAnswer }) => !isAnswer && hasCodeBlock(text))).toEqual([])
})

test.each(labs)('the README of $id is up to date', (lab) => {
  assert(updatedReadme(lab) === undefined, `To update it, run: npm run generate -- ${lab.id}`)
})

test('no answer leaves a type error', async () => {
  // The files have to be inside the project, so that they can import the engine.
  const parent = join(projectRoot, '.peerlab', 'cache')
  mkdirSync(parent, { recursive: true })
  const dir = createTempDir(parent)
  // `checkTypes` returns no errors if it can't run, so one file has an error on purpose.
  const names = new Map([["export const control: number = ''", 'control.ts']])
  for (const lab of labs.filter(({ files }) => files.length === 1)) {
    for (const [index, files] of answerVersions(lab).entries())
      names.set(files.get(lab.files[0]).text, `${lab.id}-${lab.tasks[index].id}.ts`)
  }
  for (const [source, name] of names) writeFileSync(join(dir, name), source)
  const errors = await checkTypes(dir, [...names.values()], new AbortController().signal)
  expect(errors).toEqual([expect.stringMatching(/^control\.ts:1:/)])
})
