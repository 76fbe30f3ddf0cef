import { json } from 'node:stream/consumers'
import { isChallengeId } from '../../course/labs/challenges.ts'
import type { CheckResult } from '../../stage/protocol/lab-reporter.ts'
import { labWorkPath, type LabWork, type LabWorkReceipt } from '../../stage/protocol/messages.ts'
import { describeImprovement, type Receipt } from '../../stage/protocol/submissions.ts'
import { resolveSession } from './room.ts'

/** A server that has accepted the connection, but doesn't answer, delays the end of a check by this much. */
const receiptTimeoutMs = 1000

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
 * @returns the server's response, if there is one. It never rejects.
 */
export async function reportProgress(
  lab: string,
  result: Promise<CheckResult | undefined>,
): Promise<LabWorkReceipt | undefined> {
  const room = resolveSession({})
  if (room === undefined) {
    result.catch(() => undefined) // The caller handles the rejection.
    return undefined
  }
  // Importing node:http would also load Node's fetch implementation, which would slow down every check.
  const { Agent, request } = room.address.startsWith('https:')
    ? process.getBuiltinModule('node:https')
    : process.getBuiltinModule('node:http')
  const httpRequest = request(new URL(labWorkPath, room.address), { method: 'POST', agent: new Agent() })
  const receipt = new Promise<unknown>((resolve, reject) => {
    httpRequest.on('error', reject).on('response', (response) => resolve(json(response)))
  }).catch(() => undefined)
  httpRequest.flushHeaders()
  const ids = await result.catch(() => undefined)
  if (ids === undefined || httpRequest.socket?.readyState !== 'open') return void httpRequest.destroy()
  httpRequest.setTimeout(receiptTimeoutMs, () => httpRequest.destroy())
  httpRequest.end(JSON.stringify({ from: room.from, lab, ...ids } satisfies LabWork))
  return (await receipt) as LabWorkReceipt | undefined
}
