import { receiveMessageOnPort, type MessagePort } from 'node:worker_threads'
import { SubjectGone } from '@peerlab/engine/judging'
import { LineChannel, maxLineBytes } from './line-channel.ts'
import type { SandboxCaller } from './remote-subject.ts'

/** A transport for blocking calls from a worker thread to a sandbox. */
export type Connection =
  /** Blocking file descriptors for named pipes. This is the faster option, where the system supports it. */
  | { readonly kind: 'pipes'; readonly input: number; readonly output: number }
  /** The main thread relays each line and increments `responseCounter` when a response is ready. */
  | { readonly kind: 'bridge'; readonly port: MessagePort; readonly responseCounter: Int32Array }

/** A bridge needs the event loop of the thread that created its sandbox, so make the calls from another thread. */
export function createSandboxCaller(connection: Connection): SandboxCaller {
  if (connection.kind === 'pipes') {
    const channel = new LineChannel(connection)
    return (line) => (channel.write(line) ? channel.read() : undefined)
  }
  const { port, responseCounter } = connection
  return (line) => {
    const before = Atomics.load(responseCounter, 0)
    port.postMessage(line)
    // The notification for the previous response can arrive late, so waking up doesn't mean that this one is ready.
    while (Atomics.load(responseCounter, 0) === before) Atomics.wait(responseCounter, 0, before)
    const response = (receiveMessageOnPort(port) as { readonly message: string | null | undefined } | undefined)
      ?.message
    if (response === null) throw new SubjectGone(`it sent an unsolicited response or more than ${maxLineBytes} bytes`)
    return response
  }
}
