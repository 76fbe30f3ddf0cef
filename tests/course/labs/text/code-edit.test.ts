import { expect, test } from 'vitest'
import { applyEdit, parseEdit } from '../../../../course/labs/text/code-edit.ts'

const source = `class A {
  #n = 0

  /** Doc */
  one(
    x,
  ): void {
    go()
  }

  two() {
    go()
  }
}`
const paste = (attributes: string, code = 'NEW'): string => applyEdit(source, parseEdit(`ts ${attributes}`, code)!)

test.each([
  ['after="#n"', '#n = 0', '#n = 0\n  NEW'],
  ['before="one"', '/**', 'NEW\n  /**'],
  ['replace="A.one"', /one\([^}]*\}/, 'NEW'],
  ['start="one"', 'go()', 'NEW\n    go()'],
  ['end="one"', 'go()', 'go()\n    NEW'],
  ['body="one"', 'go()', 'NEW'],
  ['end="A"', /\}$/, '\n  NEW\n}'],
  ['replace-line="go()" in="two"', 'two() {\n    go()', 'two() {\n    NEW'],
  ['before-line="x,"', 'x,', 'NEW\n    x,'],
  ["after-line='two()'", 'two() {', 'two() {\n    NEW'],
])('%s changes only that place', (attributes, before, after) => {
  expect(paste(attributes)).toBe(source.replace(before, after))
})

test('an empty replacement removes the doc comment too', () => {
  expect(paste('replace="one"', '')).not.toMatch(/Doc|one/)
})

test.each([
  ['end="three"', 'declares "three"'],
  ['after-line="go()"', 'but 2 do'],
  ['ned="one"', 'needs one placement'],
  ['end=one', 'needs one placement'],
  ['end="one" start="two"', 'needs one placement'],
])('rejects %s', (attributes, message) => {
  expect(() => paste(attributes)).toThrow(message)
})
