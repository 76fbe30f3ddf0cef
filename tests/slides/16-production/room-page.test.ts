import { readFileSync } from 'node:fs'
import { answersOf, Run, telemetryOf } from '@peerlab/engine'
import { expect, test } from 'vitest'
import {
  afterVotes,
  bestCommands,
  lateBlocks,
  pagedAtMs,
  replay,
  seed,
} from '../../../slides/16-production/room-page.ts'

const votingFor = (option: number) => () => option

test("the audience's outage has the cause, the alert, and the graphs that the slides name", () => {
  const run = new Run({ scenario: 'on-call', seed, parameters: { workshop: true } })
  run.finish()
  const { alert, panels } = telemetryOf(run)
  expect(answersOf(run)).toMatchObject({ node: 'edge-b', cause: 'stale-blocks', culprit: 'peer-05' })
  expect(alert!.firedAt).toBe(pagedAtMs)
  for (const { graph } of afterVotes(0, votingFor(0)).ballot!.choices)
    expect(panels.map(({ id }) => id)).toContain(graph!.panel)
})

test('each winning option takes effect and leaves the next ballot', () => {
  expect(afterVotes(2, votingFor(2)).beat.graphs.map(({ panel }) => panel)).toEqual(['blocks-received', 'write-time'])
  expect(afterVotes(4, votingFor(2)).commands).toEqual(['ban peer-02 at 60', 'ban peer-05 at 75'])
})

test("the audience's graphs aren't available for a student's seed", () => {
  expect(() => new Run({ scenario: 'on-call', seed: 1000, parameters: { workshop: true } }).finish()).toThrow(
    /your own metrics/,
  )
})

test('the titles count the late blocks in the run', () => {
  const deck = readFileSync(new URL('../../../slides/16-production/room-page.md', import.meta.url), 'utf8')
  for (const count of [0, 1, 2]) {
    const late = lateBlocks(replay([]), afterVotes(count, votingFor(0)).ballot!.now)
    expect(deck.match(/^# .*/gm)![count]).toContain(` ${late} blocks`)
  }
  expect(deck).toContain(`cut ${lateBlocks(replay([]))} late blocks to ${lateBlocks(replay(bestCommands))}\n`)
})
