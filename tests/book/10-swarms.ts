import type { RunSpec } from '@peerlab/engine'
import { swarmSizes } from '../../slides/10-swarms/components/swarm-numbers.ts'
import { describeChapter } from '../support/chapter-numbers.ts'
import { measureOf, percent, seconds } from '../support/deck-numbers.ts'

type Parameters = NonNullable<RunSpec['parameters']>

const spec = (scenario: string, parameters: Parameters = {}, seed = 7): RunSpec => ({ scenario, seed, parameters })
const stuck = spec('missing-piece')
const healed = spec('missing-piece', { stays: 1 })
const stream = (way: string, set: Parameters = {}): RunSpec => spec('live-stream', { way, ...set }, 1)

const download = (askAll: boolean, name: string): string =>
  seconds(measureOf(spec('choking', { pieces: 60, askAll }, 5), name), 0)
const loss = (way: string, set?: Parameters): string => percent(measureOf(stream(way, set), 'loss'))
const delay = (way: string): string => seconds(measureOf(stream(way), 'delay'), 2)
describeChapter('10-swarms', [
  () => `a thousand copies take ${percent(Math.floor(Math.log2(1000)) / 100)} longer than one`,
  () =>
    `only ${measureOf(stuck, 'finished')} peers have finished, and the swarm has grown to ${measureOf(stuck, 'peers')}`,
  () => {
    const minutes = ((swarmSizes.leaving.length - 1) * swarmSizes.every) / 60
    return `after ${minutes} minutes there are ${swarmSizes.leaving.at(-1)} peers`
  },
  () => `Now ${measureOf(healed, 'finished')} peers finish, and only ${measureOf(healed, 'peers')} remain`,
  () => `free riders take ${download(false, 'ridersTime')} and contributors take ${download(false, 'giversTime')}`,
  () => `they take ${download(true, 'ridersTime')}, and the contributors take ${download(true, 'giversTime')}`,
  () => `tree loses ${loss('tree')} of the video, and the stripes lose ${loss('stripes')}`,
  () => `${percent(measureOf(stream('stripes'), 'torn'))} of the viewers miss something`,
  () => `the mesh loses ${measureOf(stream('mesh'), 'loss') || 'nothing'}`,
  () => `takes ${delay('mesh')} to arrive instead of ${delay('stripes')}`,
  () => `one second of buffer, the mesh loses ${loss('mesh', { buffer: 1000 })}`,
  () => `${percent(1 - Math.exp(-1))} with one helper and ${percent(1 - Math.exp(-3))} with three`,
  () => `no host for ${seconds(measureOf(spec('game-host'), 'frozen'))}`,
])
