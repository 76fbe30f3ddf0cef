/** 05-eclipse: more than one choice of countermeasures is worth its price. Those that are not are known mistakes. */
import { explain, judgeTask, LocalSubject, publicDraw } from '@peerlab/engine/judging'
import { expect, test } from 'vitest'
import { contract } from '../../../../labs/05-eclipse/contract/index.ts'
import { PeerTable } from '../../../../solutions/05-eclipse/peer-table.ts'

test('a node that opens no more connections than before may lose more restarts', async () => {
  class Frugal extends PeerTable {
    override readonly countermeasures = ['testBeforeEvict', 'feelers', 'banUnsolicited'] as const
  }
  const price = contract.tasks(publicDraw).find(({ id }) => id === 'price')!
  const verdict = await judgeTask(price, async () => new LocalSubject({ PeerTable: Frugal }))
  if (verdict.status !== 'passed') expect.fail(explain(verdict.finding, contract.lab))
})
