/** A part that the workflow doesn't list would never run, and one that CONTRIBUTING.md doesn't list would run too late. */
import { expect, test } from 'vitest'
import { parse } from 'yaml'
import { readSource } from '../support/read-source.ts'
import { releaseParts } from '../support/release-parts.ts'

const parts = Object.keys(releaseParts)

test('the workflow runs every part of the release tests', () => {
  expect(parse(readSource('.github/workflows/release-tests.yml')).jobs.test.strategy.matrix.part).toEqual(parts)
})

test('CONTRIBUTING.md says when to run each part of the release tests', () => {
  const [, table] = /^\| If you change \| Parts \|\n((?:\|.*\n)+)/m.exec(readSource('CONTRIBUTING.md'))!
  const listed = table.split('\n').flatMap((row) => row.split('|')[2]?.match(/(?<=`)[\w-]+(?=`)/g) ?? [])
  expect(new Set(listed)).toEqual(new Set(parts))
})
