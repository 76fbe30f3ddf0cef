/** A network that's small enough to name every node on the ID tree. */
import { kademliaContacts } from '@peerlab/engine/scenarios'
import { resultOf, type PictureRun } from '@peerlab/ui/pictures'
import { fieldsOf, itemsOf } from '../../../recording/transcript.ts'

/** We chose this seed because its IDs are far enough apart for their labels. */
export const seed = 3849
export const parameters = { size: 10, k: 2, idBytes: 8, mine: 'one', lookups: 0 }
export const contacts = kademliaContacts(seed, parameters.size, parameters.idBytes)

/** Finds the node that has an ID, or returns -1. */
const nodeOf = (id: unknown): number =>
  contacts.findIndex((each) => id instanceof Uint8Array && each.id.join() === id.join())
export const nodesIn = (list: unknown): number[] => itemsOf(list).map((contact) => nodeOf(fieldsOf(contact)['id']))

export interface Query {
  readonly key: number
  /** Undefined if there's no response. */
  readonly returned: readonly number[] | undefined
}

/** Returns the scene's calls to `closestContacts`, or else the `find-node` requests to node 0. */
export function queriesOf(run: PictureRun): Query[] {
  const { calls } = run.scene
  if (calls) return calls.map((call, i) => ({ key: nodeOf(call[2]), returned: nodesIn(resultOf(run.replies[i])) }))
  const requests = run.packets('find-node').filter(({ to }) => to === 0)
  return requests.map(({ time, from, message }) => {
    const response = run
      .packets('nodes', 0)
      .find((each) => each.time >= time && each.to === from && each.message['replyTo'] === message['requestId'])
    return { key: nodeOf(message['target']), returned: response && nodesIn(response.message['contacts']) }
  })
}
