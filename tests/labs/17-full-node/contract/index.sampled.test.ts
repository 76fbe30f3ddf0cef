import { expect, test } from 'vitest'
import { judgeTask, LocalSubject, publicDraw } from '@peerlab/engine/judging'
import { FullNode, fullNodeLevels, genesisId } from '@peerlab/engine/protocols'
import { gradeInProcess } from '../../../../cli/labs/course/grade-derived.ts'
import { findManifest } from '../../../../cli/grading/lab/manifest.ts'
import { solutionText } from '../../../../cli/labs/starter/solution-text.ts'
import { contract } from '../../../../labs/17-full-node/contract/index.ts'
import { FullNode as Alternative } from '../../../../solutions/17-full-node/alternative.ts'
import { releaseTest, sample } from '../../../support/sample.ts'

const manifest = findManifest('17-full-node')

function gradeLevel(level: string, stage: string, Base = FullNode) {
  class Node extends Base {
    constructor(host, options) {
      super(host, { ...options, level })
    }
  }
  const task = contract.tasks(publicDraw).find(({ id }) => id === stage)!
  return judgeTask(task, async () => new LocalSubject({ FullNode: Node }))
}

const stages = fullNodeLevels.slice(1).map((stage, i) => [stage, fullNodeLevels[i]])

test.each(sample(stages, (_, i) => i === 0))(
  '%s fails a node that ends at %s, and needs no later stage',
  async (stage, previous) => {
    expect((await gradeLevel(previous, stage)).status).toBe('failed')
    expect((await gradeLevel(stage, stage)).finding).toBeUndefined()
  },
)

test("an eclipsed node's discovery reaches no honest node, even if it keeps dialing them", async () => {
  const welcomes: number[] = []
  class Dialer extends FullNode {
    constructor(host, options) {
      super(host, options)
      this.host = host
    }
    onMessage(from, message) {
      const { storage } = this.host
      if (message.type === 'gossip/rumor' && message.ttl > 1) storage.set('honest', from)
      if (this.host.now > 54_000) {
        if (message.type === 'sync/get-status') this.host.send(storage.get('honest'), { type: 'peers/hello' })
        if (from === storage.get('honest')) welcomes.push(from)
      }
      super.onMessage(from, message)
    }
  }
  expect((await gradeLevel('heal', 'eclipse', Dialer)).status).toBe('failed')
  expect(welcomes).toEqual([])
})

test('announcing the best head without serving its blocks fails sync', async () => {
  class Hoarder extends FullNode {
    onMessage(from, message) {
      if (message.type !== 'sync/get-blocks') super.onMessage(from, message)
    }
  }
  const { finding } = await gradeLevel('sync', 'sync', Hoarder)
  expect(finding.happened).toMatch(/a chain of 0 blocks .* last announced height 2\d/)
})

test('another lab can’t import the built-in parts', async () => {
  const files = [
    ['gossip.ts', "export * from './full-node.ts'"],
    ['full-node.ts', "export { Gossip } from '@peerlab/engine/capstone'"],
  ]
  await expect(gradeInProcess(findManifest('03-gossip'), files)).rejects.toThrow(
    'can\'t import "@peerlab/engine/capstone"',
  )
})

releaseTest('a second design, which floods and never bans, passes every stage', async () => {
  const verdicts = await gradeInProcess(manifest, [['full-node.ts', solutionText(manifest.id, 'alternative.ts')]])
  expect(verdicts.map(({ finding }) => finding?.happened)).toEqual(manifest.tasks.map(() => undefined))
})

test('a node may close a connection to another chain late, and then accept the next dial', async () => {
  const closed = new Set()
  let pingsAfterReopening = 0
  class Reopener extends Alternative {
    warned = new Set()
    constructor(host, options) {
      super(host, options)
      this.genesis = genesisId(options.genesis)
    }
    onMessage(from, message) {
      if (message.type === 'peers/ping' && closed.has(from)) pingsAfterReopening++
      if ('genesis' in message && message.genesis !== this.genesis) {
        if (!this.warned.delete(from)) return void this.warned.add(from)
        closed.add(from)
      }
      super.onMessage(from, message)
    }
  }
  expect((await gradeLevel('join', 'join', Reopener)).finding?.happened).toBeUndefined()
  expect(pingsAfterReopening).toBeGreaterThan(3)
})
