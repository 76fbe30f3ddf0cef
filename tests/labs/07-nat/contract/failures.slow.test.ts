import { explain } from '@peerlab/engine/judging'
import { expect, test } from 'vitest'
import { solutionText } from '../../../../cli/labs/starter/solution-text.ts'
import { findFailure } from '../../../../tools/bench/failures/find-failure.ts'

test('a failure names the peers, the relayed messages, and the peer that closed the circuit', async () => {
  const close = 'this.#relay.close(this.#circuit!)'
  const reports = []
  for (const [task, line, replacement] of [
    ['punch', 'if (hasRoom) this.#candidates.add(from)', ''],
    ['fallback', 'this.#hasGivenUp = true', `this.#hasGivenUp = true; ${close}`],
    ['loss', 'this.#attempt++', `if (this.#attempt++ > 0) ${close}`],
    ['moment', 'this.#peerToken = token', "throw new Error('no token')"],
  ]) {
    const source = solutionText('07-nat', 'punch.ts').replace(line, replacement)
    const finding = await findFailure('07-nat', task, { 'punch.ts': source })
    const arrows = finding.diagram.figure.messages.map(({ label }) => label)
    reports.push(`${explain(finding, '07-nat').split('\nseed')[0]}\narrows    ${arrows.join(', ')}\n`)
  }
  await expect(reports.join('\n')).toMatchFileSnapshot('snapshots/failures.txt')
})
