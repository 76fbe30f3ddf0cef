/** Charts what a peer's bucket or score should have been, above what the server did with its requests. */
import { numberParameter, plural, type LevelFigure } from '@peerlab/engine/judging'
import { peerName, unitsPerToken, type DosEvidence, type RequestArrival } from './evidence.ts'

type Points = LevelFigure['points']

/** Enough to show a whole burst, and few enough to tell the requests apart. */
const maxBucketRequests = 16
const maxScoreRequests = 120
/** How many straight segments approximate the decay across a whole chart. */
const decaySegments = 24

/** Returns the peer's requests since the server started, up to and including this one. */
function history({ arrivals }: DosEvidence, { peer, event, isAfterCrash }: RequestArrival): RequestArrival[] {
  return arrivals.filter(
    (each) => each.peer === peer && each.isAfterCrash === isAfterCrash && each.event.number <= event.number,
  )
}

export function bucketFigure(evidence: DosEvidence, arrival: RequestArrival): LevelFigure {
  return drawBucket(history(evidence, arrival), {
    name: `Tokens that ${peerName(arrival)} should have`,
    burst: numberParameter(evidence, 'burst'),
    rate: numberParameter(evidence, 'allowedPerPeer'),
    field: 'tokens',
  })
}

export function newcomersFigure(evidence: DosEvidence, { event }: RequestArrival): LevelFigure {
  return drawBucket(
    evidence.arrivals.filter((each) => each.isNew && each.event.number <= event.number),
    {
      name: 'Tokens that new peers should share',
      burst: numberParameter(evidence, 'burst'),
      rate: numberParameter(evidence, 'newcomers'),
      field: 'newcomers',
    },
  )
}

interface Bucket {
  readonly name: string
  readonly burst: number
  /** In tokens per second. */
  readonly rate: number
  readonly field: 'tokens' | 'newcomers'
}

function drawBucket(requests: readonly RequestArrival[], { name, burst, rate, field }: Bucket): LevelFigure {
  const level = (arrival: RequestArrival): number => Math.max(0, arrival[field] / unitsPerToken)
  // What happened before the bucket was last full no longer affects it.
  const lastFull = requests.slice(0, -1).findLastIndex((each) => level(each) === burst)
  const shown = requests.slice(Math.max(0, lastFull)).slice(-maxBucketRequests)
  const points = shown.flatMap((arrival, i): Points => {
    const { time } = arrival.event
    const before = { time, value: level(arrival) }
    const next = shown[i + 1]
    if (next === undefined) return [before]
    const after = { time, value: arrival.outcome === 'refused' ? before.value : Math.max(0, before.value - 1) }
    const fullAt = time + (1000 * (burst - after.value)) / rate
    return fullAt < next.event.time ? [before, after, { time: fullAt, value: burst }] : [before, after]
  })
  const last = shown.at(-1)!
  const needed = { value: 1, label: 'needed' }
  return {
    kind: 'level',
    name,
    points: shown.length > 1 ? points : [{ time: Math.max(0, last.event.time - 1000), value: burst }, ...points],
    thresholds: burst > 1 ? [{ value: burst, label: 'burst' }, needed] : [needed],
    tracks: decisionTracks(shown),
    fault: { ...points.at(-1)!, label: `wrongly ${decision(last)}` },
  }
}

export function scoreFigure(evidence: DosEvidence, arrival: RequestArrival): LevelFigure {
  const requests = history(evidence, arrival)
  const firstRejection = requests.findIndex(({ outcome }) => outcome === 'refused')
  const shown = requests.slice(Math.max(0, firstRejection - 1)).slice(-maxScoreRequests)
  const points = traceScore(shown, numberParameter(evidence, 'decay'))
  return {
    kind: 'level',
    name: `The score that ${peerName(arrival)} should have`,
    points,
    thresholds: scoreThresholds(evidence, shown),
    tracks: decisionTracks(shown),
    fault: { ...points.at(-1)!, label: `wrongly ${decision(arrival)}` },
  }
}

/**
 * The checks allow for a second of decay and one point. If that excused an earlier request, the chart shows the margin,
 * because the request would otherwise look like a fault that we missed.
 */
function scoreThresholds(
  evidence: DosEvidence,
  requests: readonly RequestArrival[],
): NonNullable<LevelFigure['thresholds']> {
  const graylistAt = { value: numberParameter(evidence, 'graylist'), label: 'graylistAt' }
  const decay = numberParameter(evidence, 'decay')
  const wasExcused = requests
    .slice(0, -1)
    .some(({ outcome, score }) => outcome === 'admitted' && score < graylistAt.value)
  if (!wasExcused || decay === 0) return [graylistAt]
  return [graylistAt, { value: roundScore((graylistAt.value - 1) / decay), label: 'tolerance' }]
}

/** A score drops by a point at each rejection, and decays exponentially until the next request. */
function traceScore(requests: readonly RequestArrival[], decay: number): Points {
  const duration = requests.at(-1)!.event.time - requests[0]!.event.time
  const step = Math.max(1, duration / decaySegments)
  return requests.flatMap(({ event, score, outcome }, i) => {
    const points = [{ time: event.time, value: roundScore(score) }]
    const end = requests[i + 1]?.event.time ?? event.time
    const charged = outcome === 'refused' ? score - 1 : score
    for (let time = event.time; time < end; time += step)
      points.push({ time, value: roundScore(charged * decay ** ((time - event.time) / 1000)) })
    return points
  })
}

export const roundScore = (score: number): number => Number(score.toFixed(1))

const decision = ({ outcome }: RequestArrival): string => (outcome === 'refused' ? 'rejected' : 'admitted')

function decisionTracks(requests: readonly RequestArrival[]): NonNullable<LevelFigure['tracks']> {
  return ['admitted', 'rejected'].map((label) => ({
    label,
    times: requests.filter((each) => decision(each) === label).map(({ event }) => event.time),
  }))
}

/** Rounds down, so that a fraction of a token never looks like a whole one. */
export function formatTokens(units: number): string {
  return plural(Math.max(0, Math.floor((100 * units) / unitsPerToken) / 100), 'token')
}
