import { computed } from 'vue'
import { contactServer, me, useTaps } from '../room/use-participant.ts'
import { room } from '../room/room-state.ts'
import { isServed } from '../room/served.ts'
import { isSelfPaced, ownGuesses } from './own-guesses.ts'
import { votes } from '../room/votes.ts'

/**
 * Lets a participant vote directly on the slide, as they would on a phone. A self-paced visitor's vote stays in their
 * window, and other presenter windows can't vote.
 */
export function useBallot(question: () => string) {
  const own = computed(() => (isSelfPaced.value ? ownGuesses.get(question()) : me.value?.votes[question()]))
  const { status, send } = useTaps(() => [question(), own.value, votes.secondsLeft(question()) === 0])
  const isParticipant = computed(() => isServed && !room.leads.value)
  // Restore any votes that were cast before this page loaded.
  if (isParticipant.value && me.value === undefined) void contactServer()

  async function vote(option: number | string): Promise<void> {
    if (isSelfPaced.value) ownGuesses.set(question(), option)
    else await send({ vote: { question: question(), option } })
  }

  return {
    canVote: computed(() => isParticipant.value || isSelfPaced.value),
    own,
    vote,
    problem: computed(() => status.value?.text),
  }
}
