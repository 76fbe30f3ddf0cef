import type { Tone } from '@peerlab/engine'
import { toneName } from '../../recording/tones.ts'

/** Returns SVG path data for a tone's shape, so that many marks can be combined into a single path. */
export function mark(tone: Tone, x: number, y: number, r: number): string {
  if (toneName(tone) === 'bad') return `M${x} ${y - r}l${r} ${r}l${-r} ${r}l${-r} ${-r}z`
  if (tone === 'dead') return `M${x - r / 2} ${y - r / 2}l${r} ${r}m0 ${-r}l${-r} ${r}`
  return `M${x - r} ${y}a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0 ${-2 * r} 0z`
}

/** Returns SVG path data for a slashed ring. It marks a victim, in a module where the diamond is the attacker. */
export function failureMark(x: number, y: number, r: number): string {
  return `${mark('idle', x, y, r)}M${x - 0.7 * r} ${y + 0.7 * r}l${1.4 * r} ${-1.4 * r}`
}
