import { fromLink, Run } from '@peerlab/engine'
import { expect, test } from 'vitest'
import { exampleConfig } from '../../../cli/simulate/score/example.ts'
import { writeFiles } from '../support/class.ts'
import { expectCommands } from '../support/commands.ts'
import { call } from '../support/peerlab.ts'
import { createTempDir } from '../../support/temp-dir.ts'

test('reports a simulated problem, with a link that reproduces it', async () => {
  const cwd = createTempDir()
  const idle = exampleConfig.replace('"blocks": 0.5', '"blocks": 0, "votes": 1').replace('"90s"', '"5s"')
  writeFiles(cwd, { 'idle.json': idle })
  await expectCommands(import.meta.dirname, 'score.txt', cwd)

  const { stdout } = await call(['score', 'idle.json', '--json', '--seeds=1', '--jobs=1', '--duration=30s'], { cwd })
  const { link, measures } = JSON.parse(stdout).files[0].runs[2]
  const replay = new Run(fromLink(link))
  replay.finish()
  expect(replay.world.measures()).toEqual(measures)
})

test.each([
  [[], /Incomplete: Simulated nodes join 2 of the 64 topics/],
  [['--subnets=1'], /Note: Simulated nodes join 1 of the 64 topics/],
])('with %j, simulates a few of 64 busy subnets', async (flags, remark) => {
  const cwd = createTempDir()
  const rates = Object.fromEntries(Array.from({ length: 64 }, (_, i) => [`subnet${i}`, 40]))
  const config = {
    library: 'js',
    rates,
    router: { heartbeatInterval: 500, D: 10 },
    scoreThresholds: {},
    scoreParams: {},
  }
  writeFiles(cwd, { 'a.json': JSON.stringify(config) })
  const { stdout } = await call(['score', 'a.json', '--seeds=1', '--jobs=1', '--duration=30s', ...flags], { cwd })
  expect(stdout).toMatch(remark)
  expect(stdout).toContain('Scoring is off for each of 64 topics')
})
