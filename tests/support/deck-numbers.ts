/** Numbers on slides and in their notes are those of runs: a test writes each sentence from its run and looks for it. */
import { Run, type RunSpec } from '@peerlab/engine'
import { describe, expect, test } from 'vitest'
import { readModules } from './decks.ts'
import { memoize } from './memoize.ts'

const modules = await readModules()

/** A run that has come to its end. The same spec is run once for a whole file of tests. */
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

/** A measure at the end of a run, or at `until` ms. Throws for one that the run does not reach: no slide can quote it. */
export function measureOf(spec: RunSpec, name: string, until?: number): number {
  const run = until === undefined ? runOf(spec) : runUntil(spec, until)
  const value = run.world.measures()[name]
  if (typeof value === 'number') return value
  throw new RangeError(`${spec.scenario} has no ${name} in this run`)
}

/**
 * The beginning of a slide's title, and a sentence that is made from a run. Its numbers have to stand in one line of the slide
 * or of its notes, in this order; the words around them are free.
 */
export type Sentence = readonly [title: string, sentence: () => string]

/** Holds the numbers of a deck against its runs. */
export function describeNumbers(deck: string, sentences: readonly Sentence[]): void {
  describe(`a number in the deck ${deck}`, () => {
    const slides = modules.find(({ id }) => id === deck)?.slides ?? []
    test.each(sentences.map(([title, sentence], i) => [title, i, sentence] as const))(
      'on the slide “%s …” is that of its run (%i)',
      (title, _i, sentence) => {
        const found = slides.filter((slide) => slide.title.startsWith(title))
        expect(found.length, `slides whose title begins with "${title}"`).toBe(1)
        const lines = `${found[0]!.content}\n${found[0]!.notes}`.split('\n')
        const told = sentence()
        const numbers = numbersIn(told)
        const isTold = lines.some((line) =>
          numbers.length === 0 ? line.includes(told) : hasInOrder(numbersIn(line), numbers),
        )
        expect(isTold, `a line with the numbers of "${told}"`).toBe(true)
      },
    )
  })
}

/** With a share's sign: 20 % is another number than 20. */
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

/** As slides write a number: 1,234. */
export const thousands = (value: number): string => value.toLocaleString('en')

/** As slides write a share: 42 %. */
export const percent = (share: number): string => `${Math.round(100 * share)} %`

/** As slides write a time in ms: 0.36 s. */
export const seconds = (millis: number, digits = 1): string => `${(millis / 1000).toFixed(digits)} s`
