import { expect, test } from 'vitest'
import { readPlan } from '../../../../cli/present/plan/read-plan.ts'
import { assembleSlides, shownFrontmatter } from '../../../../course/decks/assemble-slides.ts'
import { usePlanDir } from './plan-dir.ts'

const { write, writeCourse } = usePlanDir()

const course = writeCourse([
  'cover',
  'title\nmodule: 01-a\nlayout: cover',
  'intro',
  'star\naliases: [hub]',
  'recap\nneeds: star',
  'outlook\nneeds: recap',
  'tree',
  'title\nmodule: 02-b\nlayout: cover',
  'intro',
  'push\nanswers: reach',
  'push-2\ntags: optional',
  'title\nmodule: 03-c\nlayout: cover',
  'task\nlab: 03-gossip',
  'demo\nlab: 03-gossip',
  ...['agenda', 'own', 'setup', 'timer', 'break', 'end'].map((id) => `${id}\ntemplate: true`),
])
write('ours.md', '# Hello\n\n---\n\n# Pizza')
write('base/logo.svg', '<svg/>')
write(
  'base/talk.yaml',
  `title: The talk
logo: logo.svg
minutes: 20
module-covers: false
agenda:
- {module: 1, only: [intro, {slide: star, title: Stars, minutes: 3}, recap, outlook]}
- {module: 2, only: [{slide: intro, notes: 'After slide #push.'}, {slide: push, optional: true}]}`,
)
write('short.yaml', 'optional-slides: false\nagenda: [{plan: base/talk.yaml, skip: 02-b/intro}]')
write('day.yaml', 'agenda: [{slides: ours.md}, {break: 5}, {lab: 03-gossip, minutes: 9}]')

function present(steps: string, keys = '') {
  const plan = readPlan(write('mine.yaml', `agenda: [${steps}]\n${keys}`), course)
  const slides = assembleSlides(course, plan.workshop)
  const ids = slides.slice(2, -1).map(({ id }) => id.replace('01-a/', ''))
  return { ...plan, ids: ids.join(' '), slide: (id: string) => slides.find((each) => each.id === id) }
}

test.each([
  ['{plan: base/talk.yaml}', 'intro star recap outlook 02-b/intro 02-b/push'],
  ['{plan: short.yaml}', 'intro star recap outlook'],
  ['{plan: short.yaml, skip: outlook}, {module: 2}', 'intro star recap 02-b/title 02-b/intro 02-b/push 02-b/push-2'],
  ['{plan: base/talk.yaml, skip: "outlook, 02-b"}', 'intro star recap'],
  [
    '{module: 2, skip: [title, push-2]}, {questions: 3}, {break: 5}',
    '02-b/intro 02-b/push questions/ask break/after-02-b',
  ],
  [
    '{plan: base/talk.yaml, only: 02-b}, {module: 2}',
    '02-b/intro 02-b/push 02-b/title 02-b/intro-2 02-b/push-3 02-b/push-2',
  ],
  ['{plan: day.yaml, skip: [pizza, break/after-ours]}', 'ours/hello course/setup lab/03-gossip'],
  ['{plan: day.yaml, skip: [pizza, Break]}', 'ours/hello course/setup lab/03-gossip'],
  ['{plan: day.yaml, skip: [ours/hello, lab/03-gossip]}', 'ours/pizza break/after-ours'],
])('%s shows %s', (steps, ids) => {
  expect(present(steps)).toMatchObject({ ids, warnings: [] })
})

test("a plan's own setting applies to the plans that it includes", () => {
  expect(present('{plan: short.yaml}', 'module-covers: true').ids).toBe('title intro star recap outlook')
})

test('a plan that only adds its own slides inherits the title, the logo, and the time slot', () => {
  const { workshop, minutes } = present('{slides: ours.md}, {plan: short.yaml}')
  expect([workshop.title, workshop.logo, minutes]).toEqual(['The talk', expect.stringMatching(/\.svg$/), 20])
})

test('a plan that adds a break has no time slot unless it sets one', () => {
  expect(present('{plan: base/talk.yaml}, {break: 5}').minutes).toBeUndefined()
})

test("an included plan's changes don't apply where the slide is repeated", () => {
  write('reworded.yaml', 'agenda: [{module: 1}]\ncourse-slides: [{slide: star, title: Hubs}]')
  const { slide } = present('{plan: reworded.yaml}, {module: 1}')
  expect([slide('01-a/star').title, slide('01-a/star-2').title]).toEqual(['Hubs', 'Heading'])
})

test('a repeated module has its own schedule, and answers its own predictions', () => {
  const slides = assembleSlides(course, present('{module: 2}, {module: 2}').workshop)
  const [first, second] = slides
    .filter(({ source }) => source.id === 'push')
    .map((each) => shownFrontmatter(each, slides))
  expect([first, second]).toMatchObject([
    { answers: 'reach', deck: '02-b' },
    { answers: 'reach #2', deck: '02-b 2', round: 2 },
  ])
})

test('course-slides changes only the keys that it sets', () => {
  const { slide } = present('{plan: short.yaml}', 'course-slides: [{slide: star, title: Hubs, subtitle: One each}]')
  expect(slide('01-a/star')).toMatchObject({ title: 'Hubs', subtitleHtml: 'One each', minutes: 3 })
})

test('course-slides sets the length of an included lab', () => {
  const { slide } = present('{plan: day.yaml}', 'course-slides: [{slide: lab/03-gossip, minutes: 25}]')
  expect(slide('lab/03-gossip').minutes).toBe(25)
})

test.each([
  ['1. Use `dial` **now**', '1. Use <code>dial</code> <strong>now</strong>', '1. Use dial now'],
  ['Vec<T> & C #', 'Vec&lt;T&gt; &amp; C #', 'Vec<T> & C #'],
])('the title %s is rendered as Markdown', (written, titleHtml, title) => {
  const slide = present(`{module: 1, only: [{slide: star, title: '${written}'}]}`).slide('01-a/star')
  expect(slide).toMatchObject({ titleHtml, title })
})

test('only a slide that comes after its lab is marked as following it', () => {
  const { workshop } = present('{module: 3, only: task}, {lab: 03-gossip}, {module: 3, only: demo}')
  const slides = assembleSlides(course, workshop)
  const marked = slides.filter((slide) => shownFrontmatter(slide, slides)['followsLab'])
  expect(marked.map(({ id }) => id)).toEqual(['03-c/demo'])
})
