/** The decks' scripts read many captions aloud, with the numbers filled in. This keeps those numbers true. */
import { expect, test } from 'vitest'
import { placeholderPattern, resolveBeats } from '../../recording/beats.ts'
import { extractDemos } from '../../recording/extract-demos.ts'
import { record } from '../../recording/record.ts'
import { Recording } from '../../recording/recording.ts'
import { readValue, renderCaption } from '../../ui/demo/beats/beat-text.ts'
import { BeatRun } from '../../ui/player/beat-runs.ts'
import { readModules } from '../support/decks.ts'
import { memoize } from '../support/memoize.ts'

const recordingOf = memoize((spec) => new Recording(record(spec)))

function plainText(caption: string, read: (name: string, beat?: number) => string): string {
  const { lead, parts } = renderCaption(caption, read)
  return lead + parts.map(({ text }) => text).join('')
}

/** Matches a caption whatever its values are. */
const patternOf = (caption: string): RegExp =>
  new RegExp(
    `^${plainText(caption, () => '@')
      .replace(/[$()*+.?[\\\]^{|}]/g, '\\$&')
      .replaceAll('@', '.+')}$`,
  )

test.each(await readModules())('the script of $id quotes its captions with the right values', async ({ slides }) => {
  for (const { title, markdown, path, notes } of slides) {
    const [demo] = await extractDemos(markdown, path)
    if (demo?.storyboard === undefined || demo.isLab) continue
    const { initial, beats: written, results = [], values } = demo.storyboard
    const beats = resolveBeats(initial, written)
    const linesByBeat = notes.split('**NEXT**').map((text) => text.match(/(?<=\*\*SAY\*\* ).*/g) ?? [])
    for (const [i, { caption }] of beats.entries()) {
      const quote = linesByBeat[i + 1]?.find((line) => patternOf(caption).test(line))
      if (quote === undefined || caption.search(placeholderPattern) === -1) continue
      const read = (name: string, beat = i + 1): string => {
        const runs = beats
          .slice(0, beat)
          .map(({ spec, until, label }) => new BeatRun(spec, recordingOf(spec), until, label))
        return readValue(results.find(({ value }) => value === name) ?? { value: name }, runs, values).text
      }
      expect.soft(quote, `Correct the numbers in the notes of "${title}"`).toBe(plainText(caption, read))
    }
  }
})
