import type { Address } from '@peerlab/engine'
import { show } from '@peerlab/engine/judging'
import { peel } from '@peerlab/engine/protocols'
import { resultOf, type PictureRun } from '@peerlab/ui/pictures'
import { fieldsOf } from '../../../recording/transcript.ts'

/** Indexed by address. */
export const names = ['entry', 'middle', 'exit', 'site']
export const site = 3 as Address
export const hops = [0, 1, 2].map((address) => {
  const bytes = (length: number): Uint8Array => new Uint8Array(length).fill(address + 1)
  return { address: address as Address, publicKey: bytes(32), secret: bytes(32), nonce: bytes(12) }
})

/** Removes one layer per hop with the built-in code. A hop that can't open its layer gets null. */
export function peelAll(cell: unknown): ReturnType<typeof peel>[] {
  let inside = cell
  return hops.map(({ secret }) => {
    const layer = inside instanceof Uint8Array ? peel(inside, secret) : null
    inside = layer?.inside
    return layer
  })
}

/** Returns what each hop finds, either in the cell that the student wraps or with the student's `peel`. */
export const layersIn = ({ scene, replies }: PictureRun): unknown[] =>
  scene.calls![0]![0] === 'wrap' ? peelAll(resultOf(replies[0])) : replies.slice(0, hops.length).map(resultOf)

export function formatLayer(layer: unknown): string {
  if (layer === null) return 'can’t open it'
  const { command, address, inside } = fieldsOf(layer)
  if (typeof command !== 'string' || typeof address !== 'number' || !(inside instanceof Uint8Array)) return show(layer)
  return `${command} → ${names[address] ?? address}`
}
