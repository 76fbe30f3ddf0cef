/** A module like that of a lab's contract. A test decides what it exports. */
import type { Contract } from '@peerlab/engine/judging'

export let contract: Contract | undefined
export let solution: object | undefined

/** Returns the address of this module. */
export function contractModule(own: Contract, reference?: object): string {
  contract = own
  solution = reference
  return import.meta.url
}
