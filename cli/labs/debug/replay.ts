import { copyData } from '@peerlab/engine'
import {
  LocalSubject,
  type CallReply,
  type FailingRun,
  type NodeEvent,
  type NodeLookup,
  type NodeSetup,
  type Reply,
  type Subject,
  type SubjectOperation,
} from '@peerlab/engine/judging'
import { functionRealm, privateRealmCount, realmOf } from '../../grading/sandbox/realms.ts'
import { handlerNames } from './describe-pause.ts'

export type LabExports = Readonly<Record<string, unknown>>

/** Runs lab code in this realm. Nodes share module variables only if they would also share them in the sandbox. */
export class ReplaySubject implements Subject {
  readonly #load: () => LabExports
  readonly #together: boolean
  readonly #modules = new Map<number, { readonly exports: LabExports; readonly subject: LocalSubject }>()
  readonly #instances = new Map<number, Record<string, unknown>>()
  #salt: number | undefined
  #creatingNode = 0

  constructor(load: () => LabExports, together: boolean) {
    this.#load = load
    this.#together = together
  }

  create(setup: NodeSetup): Reply {
    this.#salt ??= setup.stream[0] ?? 0
    this.#creatingNode = setup.node
    return this.#moduleOf(setup.node).subject.create(setup)
  }

  deliver(node: number, event: NodeEvent): Reply {
    // Byte arrays that arrive over IPC share one buffer, unlike those in the sandbox.
    const copy = event.kind === 'command' ? { ...event, command: copyData(event.command, 'command') } : event
    return this.#moduleOf(node).subject.deliver(node, copy)
  }

  remove(node: number): void {
    const realm = this.#realmOf(node)
    if (realm < privateRealmCount) this.#modules.delete(realm)
    else this.#modules.get(realm)?.subject.remove(node)
  }

  call(...args: Parameters<Subject['call']>): CallReply {
    return this.#moduleOf(functionRealm).subject.call(...args)
  }

  /** Returns the student's function that an operation is about to call, if there is one. */
  functionFor(operation: SubjectOperation): unknown {
    if (operation.kind === 'call') return this.#moduleOf(functionRealm).exports[operation.name]
    if (operation.kind === 'create') return this.#moduleOf(operation.node).exports[operation.setup.class]
    if (operation.kind === 'remove') return undefined
    return this.#instances.get(operation.node)?.[handlerNames[operation.event.kind]]
  }

  #realmOf(node: number): number {
    return this.#together ? privateRealmCount : realmOf(node, this.#salt ?? 0)
  }

  #moduleOf(node: number) {
    const realm = this.#realmOf(node)
    let module = this.#modules.get(realm)
    if (module === undefined) {
      const exports = this.#load()
      const watched = Object.entries(exports).map(([name, value]) => [name, this.#watchInstances(value)] as const)
      module = { exports, subject: new LocalSubject(Object.fromEntries(watched)) }
      this.#modules.set(realm, module)
    }
    return module
  }

  /** A handler can be an arrow function assigned to a field, so we have to look it up on the instance. */
  #watchInstances(value: unknown): unknown {
    if (typeof value !== 'function') return value
    return new Proxy(value, {
      construct: (target, args) => {
        const instance = Reflect.construct(target, args) as Record<string, unknown>
        this.#instances.set(this.#creatingNode, instance)
        return instance
      },
    })
  }
}

export function lookupOf(run: FailingRun): NodeLookup {
  const nodes = new Map(run.nodes.map(([address, node, endpoint]) => [address, { node, endpoint }]))
  return Object.assign((address: number): number => nodes.get(address)?.node ?? -1, {
    endpointOf: (address: number) => nodes.get(address)?.endpoint ?? undefined,
  })
}

export function perform(subject: Subject, operation: SubjectOperation): Reply | CallReply | undefined {
  if (operation.kind === 'create') return subject.create(operation.setup)
  if (operation.kind === 'deliver') return subject.deliver(operation.node, operation.event)
  if (operation.kind === 'call') return subject.call(operation.name, operation.args)
  subject.remove(operation.node)
  return undefined
}
