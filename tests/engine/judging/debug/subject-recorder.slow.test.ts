import { Run } from '@peerlab/engine'
import { LocalSubject, nameNodes, SubjectRecorder, substituteWith } from '@peerlab/engine/judging'
import { expect, test } from 'vitest'
import { readManifests } from '../../../../cli/grading/lab/manifest.ts'
import { solutionOf } from '../../../support/solutions.ts'

/** The multiaddr lab only handles addresses as text. */
const protocolLabs = readManifests().filter(
  ({ id, choosesRuns, exports }) => id !== '06a-multiaddr' && !choosesRuns && /^[A-Z]/.test(exports[0]!),
)

test.each(protocolLabs)("$id shows a node's name in place of each address that its code receives", async (lab) => {
  const recorder = new SubjectRecorder(new LocalSubject(await solutionOf(lab.id)), { keepOperations: true })
  const substitute = substituteWith(recorder.subject, { class: lab.exports[0]! })
  new Run({ scenario: lab.scenario, seed: 1, lab: lab.id }, { substitute }).finish({ maxEvents: 400 })
  const addresses = recorder.operations.flatMap((operation) => {
    if (operation.kind === 'create') return operation.setup.neighbors
    if (operation.kind !== 'deliver') return []
    const { event } = operation
    if (event.kind === 'message') return event.from
    // The eclipse lab's table only receives addresses in commands.
    const { address } = (event.kind === 'command' ? event.command : {}) as { readonly address?: unknown }
    return typeof address === 'number' ? address : []
  })
  const names = [...new Set(addresses)].map((address) => nameNodes(`${address}`, recorder.nodeOf))
  expect(names).not.toEqual([])
  expect(names.filter((name) => !/^node \d/.test(name))).toEqual([])
})
