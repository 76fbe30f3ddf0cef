import { expect, test } from 'vitest'
import { Arrivals } from '../../../../labs/15-design/contract/arrivals.ts'
import { briefs } from '../../../../labs/15-design/contract/briefs.ts'
import { resolveBeats } from '../../../../recording/beats.ts'
import { Recorder } from '../../../../recording/recorder.ts'
import { Recording } from '../../../../recording/recording.ts'
import { beatsOf, resultsOf, startingRun, values } from '../../../../slides/15-futures/components/designs.ts'
import { readValue } from '../../../../ui/demo/beats/beat-text.ts'
import { BeatRun } from '../../../../ui/player/beat-runs.ts'

function measure(brief, beat: number) {
  const { spec } = resolveBeats(startingRun(brief), beatsOf(brief, startingRun(brief)))[beat]
  const recorder = new Recorder(spec)
  const arrivals = new Arrivals()
  recorder.run.session.simulation.observe(arrivals)
  while (recorder.step());
  const run = new BeatRun(spec, new Recording(recorder.finish()), Infinity)
  return resultsOf(brief).map((column, i) => ({
    limit: column.limit,
    shown: readValue(column, [run], values).number,
    graded: brief.bounds[i].measure(recorder.run, arrivals) / (column.unit === 'share' ? 100 : 1),
  }))
}

test.each(briefs)('the brute-force design for $id exceeds a limit, as its caption says', (brief) => {
  expect(measure(brief, 1).filter(({ shown, limit }) => shown > limit)).not.toEqual([])
})

test.each(briefs.slice(0, 2))('the slide measures $id as the checks do', (brief) => {
  for (const { shown, graded } of measure(brief, 0)) expect(shown).toBeCloseTo(graded, 4)
})
