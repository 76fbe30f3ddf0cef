import { ConsoleBudget, LocalSubject, type Reply } from '@peerlab/engine/judging'
import { restrictGlobals } from '../../../compiler/runtime/restrict-globals.ts'
import { formatFrames } from '../../../compiler/runtime/source-positions.ts'
import { runInput, type NodeInput } from '../../../network/node/live-node.ts'
import { loadScript } from '../../player/load-script.ts'
import type { Channel } from '../../sandbox/inside.ts'
import type { LabCode, NodeMessage } from './messages.ts'

/** Runs the student's full node inside the sandbox, and answers each input with the handler's effects. */
export function serveNode(code: LabCode, { listen, send }: Channel<NodeInput, NodeMessage>): void {
  const budget = new ConsoleBudget()
  restrictGlobals((text) => send({ kind: 'printed', text }), budget)
  const { run, locator } = loadScript(code.code, code.map)
  const subject = new LocalSubject(run())
  const withStudentStack = (reply: Reply): Reply =>
    reply.ok
      ? reply
      : { ok: false, error: { ...reply.error, stack: formatFrames(locator.findFrames(reply.error.stack ?? '')) } }
  listen((input) => {
    budget.beginCall()
    send({ kind: 'reply', reply: withStudentStack(runInput(subject, input)) })
  })
}
