import { resolveScoreSetup } from '@peerlab/engine/scenarios'
import { expect, test } from 'vitest'
import { abbreviateTopics } from '../../../../cli/simulate/score/similar-topics.ts'
import { chooseLag } from '../../../../cli/simulate/score/trials.ts'
import { configWith, mildTopic } from './configs.ts'

test("slow peers miss both files' delivery windows", () => {
  expect(chooseLag([configWith(), configWith({ topic: { meshMessageDeliveriesWindow: '12s' } })])).toBe(13_000)
})

test('without P3, slow peers miss the deadline for an IWANT', () => {
  expect(chooseLag([configWith({ params: { topics: {} }, router: { iwantFollowUpTime: '5s' } })])).toBe(6000)
})

test('the simulator restores the topics that a replay link abbreviates', () => {
  const topics = { blocks: mildTopic, votes: { ...mildTopic, topicWeight: 2, count: 2 } }
  const config = configWith({ params: { topics }, rates: { blocks: 1, votes: 2 } })
  const setup = abbreviateTopics(config)
  expect(setup.scoring.topics.votes_1).toEqual({ like: 'votes_0' })
  expect(resolveScoreSetup({ setup, topics: null })).toEqual(config)
})
