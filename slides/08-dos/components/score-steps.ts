import type { ScoreTerms, TopicScoreTerms } from '@peerlab/engine/protocols'

/** One bar of a waterfall chart. */
export interface ScoreStep {
  readonly label: readonly string[]
  readonly from: number
  readonly to: number
}

const maxDeficitBars = 4

export const formatPoints = (points: number): string => points.toFixed(Math.abs(points) < 100 ? 2 : 0).replace('-', '−')

/** Splits a score into steps that end at its total. The `idle` topics get a step even if they have no deficit. */
export function scoreSteps({ topics, p5, p7, total }: ScoreTerms, idle: readonly string[]): ScoreStep[] {
  const steps: ScoreStep[] = []
  let level = 0
  const add = (points: number, ...label: string[]): void => {
    steps.push({ label, from: level, to: level + points })
    level += points
  }
  const sum = (term: keyof TopicScoreTerms): number => Object.values(topics).reduce((all, each) => all + each[term], 0)
  if (p5 !== 0) add(p5, 'app', 'score')
  add(sum('p1'), 'time in', 'mesh')
  add(sum('p2'), 'first to', 'deliver')
  const short = new Set([
    ...idle,
    ...Object.keys(topics)
      .filter((topic) => topics[topic]!.p3 < 0)
      .sort(),
  ])
  if (short.size > maxDeficitBars) add(sum('p3'), 'all', 'deficits')
  else
    for (const topic of short)
      add(
        topics[topic]?.p3 ?? 0,
        idle.includes(topic) ? `idle ${topic}` : topic.replace(/.{2,}(.{6})$/, '…$1'),
        'deficit',
      )
  if (sum('p3b') < 0) add(sum('p3b'), 'earlier', 'prunes')
  if (sum('p4') < 0) add(sum('p4'), 'sent', 'invalid')
  if (p7 < 0) add(p7, 'broke', 'rules')
  if (level - total > 0.005) add(total - level, 'over', 'the cap')
  return steps
}
