import type { State, Tone } from '@peerlab/engine'

const lettersByName: { readonly [Name in Tone]?: Tone } = { good: 'a', bad: 'b', second: 'c', special: 'd' }

/** A view that was written before the tones had names compares a state's tone with a letter. */
export function withToneLetter(state: State): State {
  return { ...state, tone: lettersByName[state.tone] ?? state.tone }
}
