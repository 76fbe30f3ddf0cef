import type { Tone } from '@peerlab/engine'

/** Returns a tone's CSS color. The gray tones use the soft text color, which has enough contrast for labels. */
export const colorOf = (tone: Tone = 'good'): string =>
  tone === 'idle' || tone === 'dead' ? 'var(--soft)' : `var(--tone-${tone})`
