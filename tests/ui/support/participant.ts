import { vi } from 'vitest'
import type { Participant, ParticipantInput } from '../../../stage/protocol/messages.ts'
import { joinRoom } from './room.ts'
import { settle } from './page.ts'

/** Joins a session as a participant. Each request to the server stays pending until the test accepts or rejects it. */
export async function joinAsParticipant() {
  const session = await joinRoom(false)
  let participant: Participant = { number: 1, name: '', row: 0, votes: {}, right: 0, asked: 0, asks: [], wants: [] }
  const pending: ((response: Response) => void)[] = []
  const requests: ParticipantInput[] = []
  vi.stubGlobal('fetch', (_url: string, { body }: { body?: string }) => {
    if (body !== undefined) requests.push(JSON.parse(body) as ParticipantInput)
    return new Promise((resolve) => pending.push(resolve))
  })
  async function respond(body: string, status: number): Promise<void> {
    for (const resolve of pending.splice(0)) resolve(new Response(body, { status }))
    await settle()
  }
  return {
    ...session,
    /** The bodies of all POST requests so far. */
    requests,
    /** Responds to the pending requests with the participant's updated record. */
    accept: (change: Partial<Participant> = {}) =>
      respond(JSON.stringify((participant = { ...participant, ...change })), 200),
    reject: (reason: string) => respond(reason, 409),
  }
}
