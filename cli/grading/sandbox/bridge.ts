import { MessageChannel } from 'node:worker_threads'
import type { Readable, Writable } from 'node:stream'
import type { Connection } from './connection.ts'
import { maxLineBytes } from './line-channel.ts'

/**
 * Relays requests and responses, one at a time, between a blocked thread and a child process. The thread receives a
 * line of text, null for a protocol violation, or undefined if the process has exited.
 */
export function createBridge(requests: Writable, responses: Readable): { connection: Connection; close: () => void } {
  const { port1: mainPort, port2: workerPort } = new MessageChannel()
  const responseCounter = new Int32Array(new SharedArrayBuffer(4))
  let isPending = false
  let isClosed = false
  let buffer = ''
  const reply = (response: string | null | undefined): void => {
    isPending = false
    buffer = ''
    mainPort.postMessage(response)
    Atomics.add(responseCounter, 0, 1)
    Atomics.notify(responseCounter, 0)
  }
  responses.setEncoding('utf8').on('data', (text: string) => {
    buffer += text
    const end = buffer.indexOf('\n')
    if (isPending && end === buffer.length - 1) reply(buffer.slice(0, end))
    else if (isPending && (end >= 0 || buffer.length > maxLineBytes)) reply(null)
  })
  const onClose = (): void => {
    isClosed = true
    if (isPending) reply(undefined)
  }
  responses.once('close', onClose)
  for (const pipe of [requests, responses]) pipe.on('error', onClose) // An error means that the process has exited.
  mainPort.on('message', (line: string) => {
    isPending = true
    if (isClosed) reply(undefined)
    else if (buffer !== '') reply(null)
    else requests.write(`${line}\n`)
  })
  return { connection: { kind: 'bridge', port: workerPort, responseCounter }, close: () => mainPort.close() }
}
