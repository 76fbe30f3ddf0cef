/** Each task validates only the output that it's about, so that an unfinished later task can't fail an earlier one. */
import { bytesOf, listOf, record, request, whole } from '@peerlab/engine'
import { wellFormed } from '@peerlab/engine/judging'

/** Eight-byte IDs keep failure messages readable. */
export const idBytes = 8

const id = bytesOf(idBytes)
const address = whole(0, 2 ** 48 - 1)

const ping = { ...request, sender: id }
const findNode = { ...ping, target: id }

export const pingShape = record(ping)

export const findNodeShape = record(findNode)

export const nodesShape = record({ sender: id, contacts: listOf(record({ id, address }), 0, 100) })

export const wellFormedPings = wellFormed({ messages: { ping } })

export const wellFormedLookups = wellFormed({
  messages: { 'find-node': findNode },
  reports: { lookup: { closest: listOf(address, 0, Infinity) } },
})
