import { isChallengeId } from '../../course/labs/challenges.ts'
import type { CheckResult } from '../../stage/protocol/lab-reporter.ts'
import { labWorkPath, type LabWork } from '../../stage/protocol/messages.ts'
import { describeImprovement, type Receipt } from '../../stage/protocol/submissions.ts'
import { resolveSession } from './room.ts'

/** Returns a notice if a check has passed more tasks than any version that the student has submitted. */
export function suggestResubmitting(
  lab: string,
  tasksPassed: number,
  receipts?: readonly Receipt[],
): string | undefined {
  const improvement = isChallengeId(lab) ? undefined : describeImprovement(tasksPassed, receipts)
  return improvement && `${improvement} Run: npx peerlab lab submit ${lab}`
}

/**
 * Reports a single check's result to the presenter. We connect while the checks run and give up if the connection isn't
 * ready when they finish, so an unreachable server can't delay or fail a check.
 *
 * @param result Resolves to undefined if there's nothing to report.
 */
export function reportProgress(lab: string, result: Promise<CheckResult | undefined>): void {
  const room = resolveSession({})
  if (room === undefined) {
    result.catch(() => undefined) // The caller handles the rejection.
    return
  }
  // Importing node:http would also load Node's fetch implementation, which would slow down every check.
  const { Agent, request } = room.address.startsWith('https:')
    ? process.getBuiltinModule('node:https')
    : process.getBuiltinModule('node:http')
  const httpRequest = request(new URL(labWorkPath, room.address), { method: 'POST', agent: new Agent() })
  httpRequest.on('error', () => {}).on('response', (response) => response.resume())
  // Don't keep the process alive just to wait for the response.
  httpRequest.on('socket', (socket) => socket.once('connect', () => socket.unref()))
  httpRequest.flushHeaders()
  const { from } = room
  const send = (ids: CheckResult | undefined): void => {
    if (ids === undefined || httpRequest.socket?.readyState !== 'open') httpRequest.destroy()
    else httpRequest.end(JSON.stringify({ from, lab, ...ids } satisfies LabWork))
  }
  result.then(send, () => send(undefined))
}
