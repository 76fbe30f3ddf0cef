import { keyedHash } from '@peerlab/engine/lab'
import type {
  Address,
  Command,
  Host,
  Message,
  Millis,
  Protocol,
} from '@peerlab/engine/lab'

export interface ServiceOptions {
  readonly isServer: boolean
  /** Time that the database takes for one query, in milliseconds. */
  readonly work: Millis
}

/** Tells a client to get the value of a key. */
interface Request extends Command {
  readonly type: 'request'
  readonly key: string
}

/** Gives the server the database's answer to a query. */
interface Result extends Command {
  readonly type: 'result'
  readonly key: string
  readonly value: string
}

/**
 * An example message. Change it, and add as many types to `ServiceMessage` as
 * you need.
 */
interface Get extends Message {
  readonly type: 'get'
  readonly key: string
}

type ServiceMessage = Get

/** The server and all clients run this class. */
export class KeyService implements Protocol<ServiceMessage, Request | Result> {
  readonly #host: Host<ServiceMessage>
  readonly #options: ServiceOptions

  constructor(host: Host<ServiceMessage>, options: ServiceOptions) {
    this.#host = host
    this.#options = options
  }

  onCommand(command: Request | Result): void {
    if (command.type === 'request') {
      // TODO: Ask the server, this.#host.neighbors[0], for the value of
      // command.key.
    } else {
      // TODO: Send command.value to the client that asked for it.
    }
  }

  onMessage(from: Address, message: ServiceMessage): void {
    if (this.#options.isServer) {
      // TODO: Decide whether and when to look up the key with
      // this.#host.report('query', { key }).
    } else {
      // TODO: When a value arrives, call this.#host.report('answer', { key,
      // value }).
    }
  }

  onTimer(name: string): void {
    // TODO: Recover from lost packets.
  }
}
