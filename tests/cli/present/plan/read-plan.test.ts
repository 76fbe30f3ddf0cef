import { expect, test } from 'vitest'
import { readPlan } from '../../../../cli/present/plan/read-plan.ts'
import { findUndefinedTerms } from '../../../../cli/present/plan/undefined-terms.ts'
import { assembleSlides } from '../../../../course/decks/assemble-slides.ts'
import { timetable } from '../../../../course/decks/timetable.ts'
import { usePlanDir } from './plan-dir.ts'

const { write, writeCourse } = usePlanDir()

const course = writeCourse([
  'cover',
  'title\nmodule: 01-a\nlayout: cover',
  'hook',
  ['star\npart: Shapes', 'Every node connects to a hub.'],
  ['tree', 'Hubs connect to hubs.'],
  'mesh',
  'recap\npart: Review\nneeds: star',
  'push\nmodule: 02-b\npart: Push',
  'pull',
  'agenda\ntemplate: true',
  'end\ntemplate: true',
])
write('glossary.ts', "export const glossary = [{ term: 'hub' }]")
write(
  'talk.yaml',
  `course-slides: [{slide: cover, minutes: 3, notes: Welcome}]
agenda:
- {module: 1, title: First, only: [{slide: star, minutes: 4, notes: 'See slide #02-b/push.'}]}
- {module: 2, title: First, only: [{slide: push, optional: true}]}
- {module: 1, title: Second, aliases: [Last], only: mesh}`,
)

function present(steps: string, keys = '') {
  const plan = readPlan(write('plan.yaml', `agenda: [${steps}]\nmodule-covers: false\n${keys}`), course)
  const slides = assembleSlides(course, plan.workshop)
  return {
    ...plan,
    slides,
    ids: slides
      .slice(1, -1)
      .map(({ source }) => source.id)
      .join(' '),
  }
}

test.each([
  ['{module: 1, only: [mesh, star]}', 'agenda mesh star'],
  ['{module: 1, only: [Review, Shapes]}', 'agenda recap star tree mesh'],
  ['{module: 1, only: [Shapes, star]}', 'agenda tree mesh star'],
  ['{module: 1, only: [hook, star]}', 'hook agenda star'],
  ['{module: 1, only: [star, hook, title]}', 'agenda star hook title'],
  ['{plan: talk.yaml}', 'agenda star push mesh'],
  ['{plan: talk.yaml, only: [Second, First]}', 'agenda mesh star push'],
  ['{plan: talk.yaml, skip: First}', 'agenda mesh'],
  ['{plan: talk.yaml, skip: Last}', 'agenda star push'],
  ['{plan: talk.yaml, skip: 02-b}', 'agenda star mesh'],
  ['{plan: talk.yaml, skip: [star, 01-a/mesh]}', 'agenda push'],
  ['{plan: talk.yaml, only: [mesh, push]}', 'agenda mesh push'],
  ['{plan: talk.yaml, only: First, skip: star}', 'agenda push'],
])('%s shows: %s', (steps, ids) => {
  expect(present(steps).ids).toBe(ids)
})

test('the hook keeps its notes and duration when it moves behind the cover', () => {
  const { slides } = present('{module: 1, only: [{slide: hook, minutes: 2, notes: Hello}, star]}')
  expect(slides[1]).toMatchObject({ id: '01-a/hook', minutes: 2, notesHtml: '<p>Hello</p>\n' })
})

test("a plan's course slides override those of an included plan, key by key", () => {
  const { slides } = present('{plan: talk.yaml}', 'course-slides: [{slide: cover, notes: Hi}]')
  expect(slides[0]).toMatchObject({ minutes: 3, notesHtml: '<p>Hi</p>\n' })
})

test('a shorter slot drops the optional slides without a warning', () => {
  expect(present('{plan: talk.yaml}', 'optional-slides: false')).toMatchObject({
    ids: 'agenda star mesh',
    warnings: [],
  })
})

test('consecutive steps with the same title share a row of the timetable', () => {
  const { workshop, slides } = present('{plan: talk.yaml}')
  expect(timetable(workshop, slides).map(({ minutes }) => minutes)).toEqual([4, 5, 1, 1])
})

test.each([
  ['[tree]', ['hub']],
  ['[tree, star]', ['hub']],
  ['[star, tree]', []],
  ['[{slide: tree, notes: A **hub** has many links.}]', []],
])('only: %s leaves these terms undefined: %j', (only, terms) => {
  const { slides } = present(`{module: 1, only: ${only}}`)
  expect(findUndefinedTerms(course, slides).map(({ term }) => term)).toEqual(terms)
})
