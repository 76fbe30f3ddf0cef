import { expect, test } from 'vitest'
import { fitNotes, omitQuestionNotes } from '../../../../slides/theme/deck/fit-notes.ts'

/** A presentation that skips the slide #pull, and modules 2 and 12. */
const fit = (html: string): string =>
  fitNotes(
    html,
    (id) => ({ ttl: 46, 'lazy-push': 59 })[id],
    (module) => module !== 2 && module !== 12,
  )

test('numbers slide references to match the presentation', () => {
  expect(fit('<p>Run slide #ttl again, or slides #ttl and #lazy-push.</p>')).toBe(
    '<p>Run slide 46 again, or slides 46 and 59.</p>',
  )
})

test.each([
  ['<p>As on slide #pull.</p>', ''],
  ['<p>See slides #ttl and #pull. On slide #ttl, 6 peers get it.</p>', '<p>On slide 46, 6 peers get it.</p>'],
  ['<li><strong>SAY</strong> Recall slide #pull. Look.</li>', '<li><strong>SAY</strong> Look.</li>'],
  ['<p>Likely question: "Why?" Answer: see slide #pull. It helps.</p>', ''],
])('removes what refers to a skipped slide from %s', (html, expected) => {
  expect(fit(html)).toBe(expected)
})

test('removes the notes on omitted quiz questions', () => {
  expect(omitQuestionNotes('<li>Say</li><ol><li>A</li><li>B</li></ol>', [0])).toBe('<li>Say</li><ol><li>B</li></ol>')
})

test('removes sentences that mention a skipped module', () => {
  expect(
    fit('<ul>\n<li><strong>SAY</strong> It lives. Module 2 showed why. Look.</li>\n<li>From module 2: no.</li>\n</ul>'),
  ).toBe('<ul>\n<li><strong>SAY</strong> It lives. Look.</li>\n\n</ul>')
  expect(fit('<p>Module 1 kills them.</p>')).toBe('<p>Module 1 kills them.</p>')
})

test('splits sentences after closing punctuation or quotes, but not after abbreviations', () => {
  expect(fit('<p>Say "go." Module 12 has Tor, e.g. onions. 3 hops.</p>')).toBe('<p>Say "go." 3 hops.</p>')
  expect(fit('<li><p>Module 2 had it.</p><p>Look.</p></li>')).toBe('<li><p>Look.</p></li>')
})

test('numbers the slide references in right-to-left notes', () => {
  expect(
    fitNotes(
      '<p dir="rtl">ראו slide #fanout</p>',
      () => 7,
      () => true,
    ),
  ).toBe('<p dir="rtl">ראו slide 7</p>')
})

test('keeps a NEXT cue whose text refers to a skipped slide', () => {
  expect(
    fitNotes(
      '<li><strong>NEXT</strong> The run of slide #gone.</li>',
      () => undefined,
      () => true,
    ),
  ).toBe('<li><strong>NEXT</strong> </li>')
})
