import type { Tone } from '@peerlab/engine'
import { inject } from '@peerlab/engine/judging'
import { TokenBucket } from '@peerlab/engine/protocols'
import {
  atLeast,
  atMost,
  crash,
  exactly,
  gridScene,
  range,
  type LabPictures,
  type PictureColumn,
  type PictureRun,
  type Scene,
} from '@peerlab/ui/pictures'
import { flood } from '../values.ts'
import { scoringPicture } from './scoring-picture.ts'

const server = 0

const rejected = (run: PictureRun): number => run.reports('refused', server).length
const honest: PictureColumn = { value: 'honestServed', label: 'honest requests served', unit: 'share', missing: '0%' }
const hostile: PictureColumn = { value: 'floodServed', label: 'flood served', unit: 'share', missing: '0%' }
const serves = 'the node serves [{honestServed} of honest requests](honestServed)'

/** Like the check, leaves out the requests from the start of the flood, when no attacker is graylisted yet. */
function servedOnceSettled(run: PictureRun): number {
  const parameter = (name: string): number => Number(run.parameter(name))
  const since = parameter('start') + 2 * parameter('patience')
  const firstFlooder = parameter('size') - parameter('flooders')
  const count = (event: string): number =>
    run.reports(event).filter(({ time, node }) => time >= since && node < firstFlooder).length
  return count('served') / (count('served') + count('unserved'))
}

/** The share of a flood that fits in the attackers' buckets, with a margin for its random timing. */
function allowedShare(run: PictureRun): number {
  const parameter = (name: string): number => Number(run.parameter(name))
  const seconds = (parameter('duration') - parameter('start')) / 1000
  return (1.2 * (parameter('burst') + seconds * parameter('allowedPerPeer'))) / (seconds * parameter('floodRate'))
}

/** Returns the times of the requests that a correct bucket admits. */
function admissible(run: PictureRun, times: readonly number[]): number[] {
  const bucket = new TokenBucket({
    burst: Number(run.parameter('burst')),
    tokens: Number(run.parameter('allowedPerPeer')),
    per: 1000,
  })
  return times.filter((time) => bucket.take(time))
}

/** Draws what happens to each of one peer's requests. `rounds` has their times, in one row per round. */
function requestsScene(heading: string, rounds: readonly (readonly number[])[]): Partial<Scene> {
  const isServed = (run: PictureRun, number: number): boolean =>
    run.packets('response', server).some(({ message }) => message['number'] === number)
  const times = rounds.flat()
  const tone = (run: PictureRun, time: number): Tone => {
    if (isServed(run, time) !== admissible(run, times).includes(time)) return 'bad'
    return isServed(run, time) ? 'good' : 'idle'
  }
  return {
    ...gridScene((run) => ({
      heading,
      columns: rounds[0]!.map((_, i) => String(i + 1)),
      rows: rounds.map((round) => ({
        label: `at ${round[0]! / 1000} s`,
        cells: round.map((time) => tone(run, time)),
      })),
      key: { good: 'served', idle: 'not served', bad: 'wrong decision' },
    })),
    actions: [
      ...crash(0, range(4, 1)),
      ...times.map((time) => inject(time, 1, server, { type: 'request', number: time })),
    ],
    values: { rejected, admitted: (run) => times.filter((time) => isServed(run, time)).length },
    goals: {
      admitted: exactly((run) => admissible(run, times).length),
      rejected: exactly((run) => times.length - admissible(run, times).length),
    },
    columns: [
      { value: 'admitted', label: 'served', max: times.length },
      { value: 'rejected', max: times.length },
    ],
  }
}
const onePeer = { size: 5, flooders: 0, latency: 0 }

export const pictures: LabPictures = {
  '08b-scoring': scoringPicture,
  '08-dos': {
    seed: 7,
    parameters: {
      size: 9,
      flooders: 2,
      floodRate: 40,
      capacity: 40,
      graylist: 0,
      newcomers: 0,
      pace: 0,
      start: 1000,
      duration: 6000,
    },
    maxEvents: 15_000,
    view: 'queues',
    minHeight: 240,
    viewProps: { isAveraged: true },
    settings: 'Rate limit',
    controls: ['burst', 'allowedPerPeer'],
    values: flood,
    goals: { honestServed: atLeast(0.9), floodServed: atMost(allowedShare), held: atMost(10) },
    caption: () => `In a flood, ${serves} and [{floodServed} of the attackers’](floodServed).`,
    columns: [honest, hostile],
    tasks: {
      answer: {
        parameters: { flooders: 0 },
        controls: [],
        caption: () => `With no attackers, ${serves}.`,
        columns: [honest],
      },
      bucket: {
        ...requestsScene(
          'one peer’s requests, in bursts',
          [1000, 2000, 2500, 5000].map((start) => range(12, start)),
        ),
        parameters: onePeer,
        caption: () =>
          'A bucket of {burst} that gains {allowedPerPeer} tokens per second should admit 22. Your node [serves {admitted} of 48 requests](admitted).',
      },
      graylist: {
        goals: { floodServed: atMost((run) => 0.7 * allowedShare(run)) },
        parameters: { graylist: -20 },
      },
      forgive: {
        ...requestsScene(
          'one peer’s requests, in bursts',
          range(5).map((i) => range(12, 1000 + 4000 * i)),
        ),
        parameters: { ...onePeer, graylist: -10, decay: 0.8, duration: 18_000 },
        caption: () =>
          'A peer exceeds its burst of {burst} every 4 s, so 40 requests should pass. Your node [serves {admitted} of 60](admitted).',
      },
      flood: {
        parameters: { size: 20, flooders: 10, floodRate: 20, graylist: -10, burst: 4, duration: 5000 },
        values: { ...flood, honestServed: servedOnceSettled },
        viewProps: { isAveraged: false },
        caption: () => `After the flood’s first second, ${serves}.`,
        columns: [honest],
      },
      exact: {
        ...requestsScene(
          'requests, 10 ms apart',
          [1000, 2000, 3000].map((start) => range(11).map((i) => start + 10 * i)),
        ),
        parameters: { ...onePeer, burst: 1, allowedPerPeer: 10 },
        caption: () =>
          'A token takes exactly 100 ms, so requests 1 and 11 should both pass. Your node [serves {admitted} in 3 rounds](admitted).',
      },
      spoofing: {
        goals: { floodServed: atMost(0.25) },
        parameters: { source: 'made-up', newcomers: 10 },
        caption: () => `Each attack packet has a new source address, and ${serves}.`,
      },
      drip: {
        parameters: {
          attack: 'drip',
          floodRate: 2,
          honestRate: 1,
          parts: 4,
          pace: 250,
          patience: 2000,
          duration: 14_000,
        },
        caption: () => `Attackers send their requests very slowly, and ${serves}.`,
        columns: [honest, { value: 'held', label: 'slots held by attackers', max: 20 }],
      },
    },
    results: {
      parameters: { graylist: -20 },
      title: (run) => `Your node serves ${run.read(honest).text} of honest requests in a flood`,
      columns: [
        { ...honest, label: 'Honest requests served', note: 'during the flood' },
        { ...hostile, label: 'Flood served', note: 'from 2 attackers' },
      ],
    },
  },
}
