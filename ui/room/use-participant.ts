import { onScopeDispose, readonly, shallowRef, watch } from 'vue'
import { participantPath, type Participant, type ParticipantInput } from '../../stage/protocol/messages.ts'
import { strings } from './strings.ts'

/** On a stalled network, a request would otherwise wait for minutes. */
const requestTimeoutMs = 8000
/** Most requests are done by then, so their status never flickers. */
const slowRequestMs = 600
const refusedStatus = 409

const participant = shallowRef<Participant>()

/** This browser's participant record. Undefined until the server has answered a request. */
export const me = readonly(participant)

export type Reply = { readonly outcome: 'accepted' | 'lost' } | { readonly outcome: 'refused'; readonly reason: string }

/** Updates {@link me}. Any input, even an empty one, joins the session. Never rejects. */
export async function contactServer(input?: ParticipantInput): Promise<Reply> {
  try {
    const response = await fetch(participantPath, {
      ...(input && { method: 'POST', body: JSON.stringify(input) }),
      signal: AbortSignal.timeout(requestTimeoutMs),
    })
    if (response.status === refusedStatus) return { outcome: 'refused', reason: await response.text() }
    // A proxy answers with its own error page while the server is down.
    if (!response.ok) return { outcome: 'lost' }
    participant.value = (await response.json()) as Participant
    return { outcome: 'accepted' }
  } catch {
    return { outcome: 'lost' }
  }
}

/** Why a tap has had no effect yet. */
export interface TapStatus<Control> {
  /** The control that was tapped, if the caller has several. */
  readonly control: Control | undefined
  readonly text: string
  readonly isPending: boolean
}

/**
 * Sends the taps on one group of controls, and says what happened to the latest one.
 *
 * @param conditions returns the plain data that a failure depends on. When that changes, the failure is no longer shown.
 */
export function useTaps<Control = never>(conditions: () => unknown) {
  const status = shallowRef<TapStatus<Control>>()
  let tapCount = 0
  let timer: ReturnType<typeof setTimeout> | undefined
  onScopeDispose(() => clearTimeout(timer))
  watch(
    () => JSON.stringify(conditions()),
    () => {
      if (status.value?.isPending === false) status.value = undefined
    },
  )

  /** Resolves to true if the server has accepted the input. */
  async function send(input: ParticipantInput, control?: Control): Promise<boolean> {
    const tap = ++tapCount
    status.value = undefined
    clearTimeout(timer)
    timer = setTimeout(() => (status.value = { control, text: strings.taps.pending, isPending: true }), slowRequestMs)
    const reply = await contactServer(input)
    if (tap === tapCount) {
      clearTimeout(timer)
      const text = reply.outcome === 'refused' ? reply.reason : strings.taps.lost
      status.value = reply.outcome === 'accepted' ? undefined : { control, text, isPending: false }
    }
    return reply.outcome === 'accepted'
  }

  return { status, send }
}
