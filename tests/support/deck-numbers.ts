/** Helpers for checking that the numbers on slides and in speaker notes match the simulations they come from. */
import { Run, type RunSpec } from '@peerlab/engine'
import { assert, describe, expect, test } from 'vitest'
import { readModules } from './decks.ts'
import { memoize } from './memoize.ts'

const modules = await readModules()

/** Returns a completed run, cached for the current test file. */
export const runOf = memoize((spec: RunSpec): Run => {
  const run = new Run(spec)
  run.finish()
  return run
})

const runUntil = memoize((spec: RunSpec, until: number): Run => {
  const run = new Run(spec)
  run.finish({ until })
  return run
})

/**
 * Returns a metric at the end of a run or at `until` ms. Throws if it has no value, since a slide couldn't quote it.
 */
export function measureOf(spec: RunSpec, name: string, until?: number): number {
  const run = until === undefined ? runOf(spec) : runUntil(spec, until)
  const value = run.world.measures()[name]
  if (typeof value === 'number') return value
  throw new RangeError(`The metric "${name}" has no value in this run of ${spec.scenario}.`)
}

/**
 * A slide's ID, and a sentence computed from a run. The sentence's numbers must appear in order on one line of
 * the slide or its notes. The surrounding words may differ.
 */
export type Sentence = readonly [id: string, sentence: () => string]

/** Defines one test per sentence that checks a deck's numbers against its runs. */
export function describeNumbers(deck: string, sentences: readonly Sentence[]): void {
  describe(`the numbers in deck ${deck}`, () => {
    const slides = modules.find(({ id }) => id === deck)?.slides ?? []
    test.each(sentences)('the numbers on slide %s match the simulation (%#)', (id, sentence) => {
      const slide = slides.find((each) => each.id === id)
      assert(slide, `No slide of ${deck} has "id: ${id}". Restore it, or update tests/slides/${deck}.`)
      const lines = `${slide.content}\n${slide.notes}`.split('\n')
      const expected = sentence()
      const numbers = numbersIn(expected)
      const isFound = lines.some((line) =>
        numbers.length === 0 ? line.includes(expected) : hasInOrder(numbersIn(line), numbers),
      )
      assert(
        isFound,
        `The run gives "${expected}". Use those numbers on slide ${id} in slides/${deck}, or in its notes.`,
      )
    })
  })
}

/** Checks the bars of each myth in a deck's recap. They must match exactly, whatever the notes say. */
export function describeRecap(deck: string, rows: () => readonly (readonly (string | number)[])[]): void {
  test(`the bars in the recap of deck ${deck} match the simulation`, () => {
    const { content } = modules.find(({ id }) => id === deck)!.slides.find(({ id }) => id === 'beliefs')!
    const values = content.match(/(?<=': )(?:\[.*?\]|[\d.]+)/g) ?? []
    expect(values.map(numbersIn)).toEqual(
      rows()
        .flat()
        .map((value) => String(value).match(/[\d.]+/g)),
    )
  })
}

/** Keeps the percent sign, so that 20% doesn't match 20. */
const numbersIn = (text: string): readonly string[] =>
  Array.from(
    text.matchAll(/(\d+(?:[.,]\d+)*)(\s?%)?/g),
    ([, number, sign]) => `${number}${sign === undefined ? '' : '%'}`,
  )

function hasInOrder(all: readonly string[], wanted: readonly string[]): boolean {
  let next = 0
  for (const number of all) if (number === wanted[next]) next++
  return next === wanted.length
}

/** Formats a number as on the slides: 1,234. */
export const thousands = (value: number): string => value.toLocaleString('en')

/** Formats a fraction as a percentage: 42%. */
export const percent = (share: number): string => `${Math.round(100 * share)}%`

/** Formats milliseconds as seconds: 0.36 s. */
export const seconds = (millis: number, digits = 1): string => `${(millis / 1000).toFixed(digits)} s`
