import { expect, onTestFinished, test } from 'vitest'
import { beatProblems, deckChecks, demoProblems } from '../../../../cli/present/course-tree/check-decks.ts'
import { showCourseCheck } from '../../../../cli/labs/course/show-course-check.ts'
import { addedModules, courseContents } from '../../../../cli/shared/course-contents.ts'
import { addModuleRoot } from '../../support/module-root.ts'
import { terminal } from '../../support/terminal.ts'

function problemsOf(file: string, text: string): readonly string[] {
  addModuleRoot({ 'scenarios/swim.ts': '', 'slides/swim/slides.md': '', [`slides/swim/${file}`]: text })
  return demoProblems(addedModules())
}

test.each([
  ['slides.md', '# A\n\n<Demo scenario="swimm" />', '3: <Demo>', 'swim'],
  ['chapter.md', "<Compare\n  :variants=\"[{ label: 'a > b' }]\"\n  scenario='gosip'\n/>", '3: <Compare>', 'gossip'],
  ['components/Own.vue', '<template><Demo :scenario="\'swimm\'" /></template>', '1: <Demo>', 'swim'],
])('a misspelled scenario in %s is reported with its line and a suggestion', (file, text, place, suggestion) => {
  expect(problemsOf(file, text)).toEqual([
    expect.stringMatching(`^slides/swim/${file}:${place} names the unknown scenario .* Did you mean "${suggestion}"`),
  ])
})

test.each([
  '<Demo scenario="swim" /> <Demo scenario="gossip" />',
  '<Demo :scenario="variable" />',
  '```md\n<Demo scenario="swimm" />\n```',
  'Write `<Demo scenario="id" />`. <!-- <Demo scenario="old" /> -->',
])('the slide %j has no misspelled scenario', (text) => expect(problemsOf('slides.md', text)).toEqual([]))

test('every demo of the built-in modules names a known scenario', () =>
  expect(demoProblems(courseContents().modules)).toEqual([]))

test.each([
  ['an unknown scenario', '<Demo scenario="swimm" />', 'slides/swim/slides.md:1:'],
  [
    'an unknown value',
    `<Demo scenario="gossip" :values="{ own: () => 1 }"\n:beats="[{ caption: '{own} {reach}' }]" />`,
    'slides.md:2: Beat 1 has an unknown value, {reach}',
  ],
  ['a syntax error in its beats', '<Demo scenario="gossip" :beats="[{]" />', 'slides.md:1: Syntax error'],
  ['an unknown id in "needs"', '---\nneeds: [gone]\n---\n\n# Recap', 'needs "gone"'],
])('module check fails for a deck with %s', async (_, deck, message) => {
  problemsOf('slides.md', deck)
  onTestFinished(() => void (process.exitCode = undefined))
  const context = terminal()
  await showCourseCheck(context, 'swim', deckChecks)
  expect([process.exitCode, context.captured.out]).toEqual([1, expect.stringContaining(message)])
})

test('the beats of the built-in modules pass the check', async () => {
  for (const module of courseContents().modules) expect(await beatProblems(module)).toEqual([])
})
