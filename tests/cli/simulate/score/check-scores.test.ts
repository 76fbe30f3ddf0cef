import * as libp2p from '@libp2p/gossipsub/score'
import { Run } from '@peerlab/engine'
import { TopicCounters } from '@peerlab/engine/protocols'
import { opNodeSetup } from '@peerlab/engine/scenarios'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { checkArithmetic } from '../../../../cli/simulate/score/arithmetic.ts'
import { exampleConfig } from '../../../../cli/simulate/score/example.ts'
import * as defaults from '../../../../cli/simulate/score/js-defaults.ts'
import { parseConfig } from '../../../../cli/simulate/score/read-config.ts'
import { scaleTraffic } from '../../../../cli/simulate/score/scale-traffic.ts'
import { limitSubnets } from '../../../../cli/simulate/score/similar-topics.ts'
import { call } from '../../support/peerlab.ts'
import { writeFiles } from '../../support/class.ts'
import { expectCommands } from '../../support/commands.ts'
import { createTempDir } from '../../../support/temp-dir.ts'

const interval = '"decayInterval": "2s"'
const idleConfig = exampleConfig.replace('"blocks": 0.5', '"blocks": 0')

test("the defaults are js-libp2p's", () => {
  expect({ ...libp2p }).toMatchObject({ ...defaults })
})

test.each(['"DecayInterval": 2000000000', '"decayInterval":2000', '"decay_interval":\t"1s1000ms"'])(
  'reads %s as two seconds',
  (field) => {
    expect(parseConfig(exampleConfig.replace(interval, field)).scoring.decayInterval).toBe(2000)
  },
)

test("adds up the deficits of op-node's idle topics", () => {
  const { message } = checkArithmetic(opNodeSetup(['v1', 'v2', 'v3', 'v4']))[0]!
  expect(message).toContain('5.04 points on each of "v1", "v2", and "v4" (idle)')
  expect(message).toContain('it scores -14.68, below gossipThreshold (-10). Once pruned, it scores -30.24')
})

test.each([
  [{}, ['hidden-deficit', 'withholding']],
  [{ timeInMeshWeight: 0.01, timeInMeshQuantum: 1000 }, ['honest-deficit']],
])("on a quiet topic, js-libp2p's defaults with %j give %j", (quiet, ids) => {
  const config = { library: 'js', rates: { quiet: 1 / 12 }, scoreThresholds: {}, scoreParams: { topics: { quiet } } }
  const remarks = checkArithmetic(parseConfig(JSON.stringify(config)))
  expect(remarks.map(({ id }) => id)).toEqual([
    ...ids,
    'prune-penalty',
    'broken-promise',
    'promise-rate',
    'invalid-messages',
  ])
})

test('SkipAtomicValidation exists only in Go, and skips only terms that are entirely unset', () => {
  const parse =
    (library: string, fields = {}) =>
    () => {
      const scoreParams = {
        DecayInterval: 1e9,
        DecayToZero: 0.01,
        Topics: { a: { SkipAtomicValidation: true, ...fields } },
      }
      return parseConfig(JSON.stringify({ library, rates: { a: 1 }, scoreThresholds: {}, scoreParams }))
    }
  expect(parse('go')).not.toThrow()
  expect(parse('go', { TimeInMeshCap: 1 })).toThrow('timeInMeshQuantum')
  expect(parse('go', { InvalidMessageDeliveriesDecay: 1 })).toThrow('InvalidMessageDeliveriesDecay')
  expect(parse('rust')).toThrow('Unknown field')
})

test('scaling a busy topic preserves the score of a peer that delivers one second of its traffic', () => {
  const busy = parseConfig(
    exampleConfig.replace('"blocks": 0.5', '"blocks": 8').replace('Threshold": 0.5', 'Threshold": 4'),
  )
  const scoreOf = ({ scoring, rates }) => {
    const counters = new TopicCounters(scoring.topics.blocks, true)
    counters.graft(0)
    for (let i = 0; i < rates.blocks; i++) counters.deliverFirst()
    for (let i = 0; i < 30; i++) counters.decay(100_000, 0.01)
    counters.prune()
    return counters.score
  }
  expect(scaleTraffic(busy).rates).toEqual({ blocks: 2 })
  expect(scoreOf(scaleTraffic(busy))).toBeCloseTo(scoreOf(busy))
})

const withApplicationScore = (config: string, score: number) =>
  parseConfig(config.replace(interval, `${interval}, "AppSpecificWeight": 2, "AppSpecificScore": ${score}`))

test.each([
  [11, false],
  [13, true],
])('twice an application score of %i covers a deficit of 25 points: %s', (score, isCovered) => {
  const setup = withApplicationScore(idleConfig.replace('"90s"', '"5s"'), score)
  expect(checkArithmetic(setup)[0]!.id).toBe(isCovered ? 'hidden-deficit' : 'honest-deficit')
  expect(checkArithmetic(withApplicationScore(exampleConfig, score))[0]!.id === 'withholding').toBe(isCovered)
  const run = new Run({ scenario: 'gossipsub-score', seed: 1, parameters: { setup, size: 7 } })
  run.finish({ until: 15_000 })
  expect(run.world.measures()['belowZero'] === 0).toBe(isCovered)
})

test('limiting subnets keeps idle topics, and those with another rate or other parameters', () => {
  const rates = { a: 1, b: 1.1, c: 0.9, quiet: 0.5, idle1: 0, idle2: 0, idle3: 0 }
  const limited = limitSubnets({ ...opNodeSetup(Object.keys(rates)), rates: { ...rates, unscored: 1 } }, 2)
  const scored = ['a', 'b', 'quiet', 'idle1', 'idle2', 'idle3']
  expect(Object.keys(limited.rates)).toEqual([...scored, 'unscored'])
  expect(limited.scoring).toEqual(opNodeSetup(scored).scoring)
})

test('uses each pasted setting, or reports it as ignored', async () => {
  const cwd = createTempDir()
  const config = exampleConfig
    .replace(
      '"D": 8',
      '"D": 8, "Dscore": 9, "MaxIHaveLength": 2500, "MaxIHaveMessages": 32, "GraftFloodThreshold": 5e9',
    )
    .replace(interval, `${interval}, "SeenMsgTTL": "6m"`)
  expect(parseConfig(config).router).toMatchObject({ maxIHaveMessages: 32, graftFloodThreshold: 5000 })
  writeFileSync(join(cwd, 'pasted.json'), config)
  const { stdout } = await call(['score', 'pasted.json', '--no-simulation', '--json'], { cwd })
  expect(stdout).toContain(': retainScore, SeenMsgTTL, acceptPXThreshold, MaxIHaveLength, Dscore above 8.')
})

test('"peerlab score" explains the arithmetic of a file, and compares two files', async () => {
  const cwd = createTempDir()
  const changed = (from: string, to: string): string => exampleConfig.replace(from, to)
  writeFiles(cwd, {
    'idle.json': idleConfig.replace('"90s"', '"5s"').replace('"blocks": 0', '$&, "votes": 1'),
    'mild.json': changed('DeliveriesWeight": -100', 'DeliveriesWeight": -0.5').replace(
      'Threshold": 6',
      'Threshold": 0',
    ),
    'busy.json': changed('"blocks": 0.5', '"blocks": 5000'),
    'broken.json': changed('-50', '50'),
  })
  await expectCommands(import.meta.dirname, 'score.txt', cwd)
})

const withThreshold = (threshold: number) => exampleConfig.replace('Threshold": 0.5', `Threshold": ${threshold}`)
const withoutP3 = (config: string) => config.replace('DeliveriesWeight": -100', 'DeliveriesWeight": 0')

test.each([
  ['thin-margin', withThreshold(9), withThreshold(8)],
  ['prune-deficit', withoutP3(idleConfig), withoutP3(exampleConfig)],
])('notes %s only if half of the messages fall short of the threshold', (id, short, enough) => {
  const hasNote = (config: string) => checkArithmetic(parseConfig(config)).some((remark) => remark.id === id)
  expect([short, enough].map(hasNote)).toEqual([true, false])
})
