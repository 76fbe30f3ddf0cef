/** Drives a publisher directly, because the scenario chooses the payloads that its nodes publish. */
import { deriveWords, type Address, type Data, type RunSpec } from '@peerlab/engine'
import {
  brokenRule,
  failedCall,
  fieldsOf,
  show,
  toFinding,
  type ContractTask,
  type Effect,
  type Violation,
} from '@peerlab/engine/judging'

const property = 'a node publishes a rumor whatever its payload'

export function publishes(payloads: readonly Data[], spec: RunSpec): ContractTask['check'] {
  return async (subject) => {
    const code = await subject()
    // The task's runs come first, so they've already caught a node that can't start.
    code.create({
      class: 'Gossip',
      node: 0,
      address: 7 as Address,
      neighbors: [8 as Address],
      stream: Array.from(deriveWords(1, 'publisher').subarray(0, 4)),
      storage: [],
      options: { fanout: 1, ttl: 2, repairInterval: 0, repairRounds: 0 },
    })
    code.deliver(0, { kind: 'start', now: 0 })
    for (const [i, payload] of payloads.entries()) {
      const command = { type: 'publish', id: `m${i}`, payload }
      const context = { property, spec, call: `onCommand(${show(command)})` }
      const reply = code.deliver(0, { kind: 'command', now: 1000 * i, command })
      if (!reply.ok) return { finding: { ...failedCall('onCommand', reply.error, { property }), ...context } }
      const wrong = checkPayload(command, reply.effects)
      if (wrong !== undefined) return { finding: toFinding(wrong, context) }
    }
    return {}
  }
}

function checkPayload(
  { id, payload }: Record<'id' | 'payload', Data>,
  effects: readonly Effect[],
): Violation | undefined {
  const delivered = effects.flatMap((each) => (each.do === 'report' && each.event === 'delivered' ? [each.detail] : []))
  const sent = effects.flatMap((each) => (each.do === 'send' ? [each.message] : []))
  const changed = [...delivered, ...sent].map(fieldsOf).find((copy) => copy.id === id && copy.payload !== payload)
  // A timer or a message can lead to a later delivery.
  const isHandled = delivered.length > 0 || effects.some((each) => each.do !== 'report')
  if (isHandled && changed === undefined) return undefined
  return brokenRule(changed ? 'gossip/deliver-payload' : 'gossip/deliver-new', {
    should: `The publisher should deliver and send a rumor whose payload is ${show(payload)}`,
    but: changed ? `it changed the payload to ${show(changed.payload)}` : "it didn't report 'delivered'",
    method: 'onCommand',
  })
}
