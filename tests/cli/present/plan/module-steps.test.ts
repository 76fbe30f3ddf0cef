import { describe, expect, test } from 'vitest'
import { readCourse } from '../../../../cli/present/plan/read-course.ts'
import { readPlan } from '../../../../cli/present/plan/read-plan.ts'
import { unknownNeeds } from '../../../../cli/present/plan/trim-slides.ts'
import { fullAliases, fullId } from '../../../../course/decks/slide-ids.ts'
import type { ModuleStep } from '../../../../course/decks/workshops.ts'
import { newFiles, releases } from '../../../released/releases.ts'
import { usePlanDir } from './plan-dir.ts'

const { write, writeCourse } = usePlanDir()

write(
  'questions.ts',
  `export const guess = { id: 'reach', question: format(60) }
  export const review = [{ needs: ['old-push'] }, { needs: ['pull'] }, { from: 1 }, { from: 1, needs: ['star'] }, {}] as const`,
)
const script = "<script setup>import { guess, review as all } from './questions.ts'</script>\n\n"
const smallCourse = writeCourse([
  'cover\nmodule: 01-a\nlayout: cover',
  'star',
  'mesh',
  'cover\nmodule: 02-b\nlayout: cover',
  ['predict', `${script}<Predict :prediction="guess" />`],
  ['push\naliases: [old-push]', `${script}<PredictResult :prediction="guess" />`],
  'pull',
  'recap\nneeds: [pull]',
  'outlook\nneeds: recap',
  ['quiz', `${script}<Quiz :questions="all" />`],
  'cover\nmodule: 03-c\nlayout: cover',
  'relay\nsources: [ford]',
  'exercise\nlayout: transfer',
  'reading\nlayout: sources',
])

function plan(steps: string, course = smallCourse) {
  const { workshop, warnings } = readPlan(write('plan.yaml', `agenda: [${steps}]`), course)
  const agenda = workshop.agenda as ModuleStep[]
  const ids = agenda.map(({ slideIds }) => slideIds.join(' ')).join(' | ')
  return { ids, changes: Object.assign({}, ...agenda.map(({ changes }) => changes)), warnings: warnings.join('\n') }
}

test.each([
  ['a module opens with its cover', '{module: 1, only: star}, {module: 1, only: mesh}', 'cover star | mesh'],
  ['a plan can skip the cover', '{module: 1, skip: cover}', 'star mesh'],
  ['skipping a slide skips all that build on it', '{module: 2, skip: pull}', 'cover predict push quiz'],
  ['skipping an answer skips its prediction', '{module: 2, skip: push}', 'cover pull recap outlook quiz'],
  ['an exercise needs the slides before it', '{module: 3, skip: relay}', 'cover reading'],
  ['an alias selects its slide', '{module: 2, only: old-push}', 'cover push'],
  ['a step can repeat a slide', '{module: 1}, {module: 1, only: star}', 'cover star mesh | star'],
  ['each round has its cover', '{module: 1, only: star}, {module: 1}', 'cover star | cover star mesh'],
  ['a merged slide appears once', '{module: 2, only: old-push}, {module: 2, only: [push, pull]}', 'cover push | pull'],
])('%s', (_, steps, ids) => {
  expect(plan(steps)).toMatchObject({ ids, warnings: '' })
})

test.each([
  ['only: recap', 'cover recap'],
  ['only: predict', 'cover predict'],
  ['only: [cover, quiz]', 'cover'],
  ['only: push, skip: old-push', 'cover push'],
])('despite its warning, "%s" shows %s', (selection, ids) => {
  expect(plan(`{module: 2, ${selection}}`).ids).toBe(ids)
})

test.each([
  ['{module: 1}, {module: 2}', {}],
  ['{module: 1}, {module: 2, skip: pull}', { quiz: { omittedQuestions: [1, 4], clicks: 5 } }],
  ['{module: 1, only: star}, {module: 2}', { quiz: { omittedQuestions: [2], clicks: 7 } }],
  ['{module: 2}, {module: 1}', { quiz: { omittedQuestions: [2, 3], clicks: 5 } }],
  ['{module: 2, only: push}', { push: { omittedPredictions: ['reach'] } }],
  ['{module: 2, only: predict}', { predict: { revealsAnswer: true } }],
  ['{module: 2, only: predict}, {module: 2, only: [predict, push]}', { predict: { revealsAnswer: true } }],
  [
    '{module: 2, only: [predict, push]}, {module: 2, only: push}',
    { push: { earlierVotes: [{ id: 'reach', round: 1 }] } },
  ],
])('%s asks and answers only what it shows', (steps, changes) => {
  expect(plan(steps).changes).toEqual(changes)
})

test('a reading list keeps the sources of skipped slides', () => {
  expect(plan('{module: 3, only: reading}').changes).toEqual({ reading: { readingList: ['ford'] } })
})

describe('the built-in decks', () => {
  const course = readCourse()
  const released = releases.map((release) => newFiles(release).get('slide-names.txt')?.toString() ?? '').join('')

  test.each(
    released
      .trim()
      .split('\n')
      .map((line) => line.split(': ')),
  )('%s accepts every released slide id and part', (module, names) => {
    expect(() => plan(`{module: ${module}, only: [${names}]}`, course)).not.toThrow()
  })

  test("don't reveal the cause of a skipped incident", () => {
    const { ids } = plan('{module: 16, only: On call, skip: missed-votes}', course)
    expect(ids).toContain('node-restarts-cause')
    expect(ids).not.toContain('missed-votes-cause')
    expect(ids).not.toContain('missed-votes-why')
  })

  test('need only slides that exist', () => {
    expect(course.flatMap((slide) => unknownNeeds(slide, course).map((id) => `${fullId(slide)}: ${id}`))).toEqual([])
  })

  test('use each id and alias once', () => {
    const ids = course.flatMap((slide) => [fullId(slide), ...fullAliases(slide)])
    expect(ids.filter((id, index) => ids.indexOf(id) !== index)).toEqual([])
  })
})

test('a plan can name a built-in module by its title', () => {
  const { workshop } = readPlan(write('titled.yaml', 'agenda:\n- module: Blockchains and consensus'), readCourse())
  expect(workshop.agenda).toMatchObject([{ module: '13-chains' }])
})
