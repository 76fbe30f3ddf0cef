import type { CallReply, FailingRun, NodeLookup, Reply, Subject, SubjectOperation } from '@peerlab/engine/judging'
import { ModuleCopies } from '../../../compiler/runtime/module-copies.ts'
import { functionRealm } from '../../../compiler/runtime/realms.ts'
import { handlerNames } from './describe-pause.ts'

/** Also knows which of the student's functions a debugger should pause in. */
export class ReplaySubject extends ModuleCopies {
  /** Returns the student's function that an operation is about to call, if there is one. */
  functionFor(operation: SubjectOperation): unknown {
    if (operation.kind === 'call') return this.copyOf(functionRealm).exports[operation.name]
    if (operation.kind === 'remove') return undefined
    const { node } = operation
    if (operation.kind === 'create') return this.copyOf(node, operation.setup.stream[0]).exports[operation.setup.class]
    // A handler can be an arrow function assigned to a field, so we have to look it up on the instance.
    return this.copyOf(node).subject.protocolOf(node)?.[handlerNames[operation.event.kind]]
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
