/** The runs that the tasks and the search share. */
import type { ActionInput, Data, Recorded, RunSpec } from '@peerlab/engine'
import { act } from '@peerlab/engine/judging'

export type Parameters = { readonly [name: string]: Data }

/** Two anti-entropy rounds per second. */
export const defaults = { records: 'register', spend: 'none', beat: 500, degree: 2, cables: 3, farShare: 0.5 }

export function run(seed: number, parameters: Parameters, actions: readonly Recorded<ActionInput>[] = []): RunSpec {
  return { scenario: 'partition', seed, parameters: { ...defaults, ...parameters }, actions }
}

/** In this scenario, the key is a coin and the value is the payment that spends it. */
export function write(time: number, node: number, coin: number): Recorded<ActionInput> {
  return act(time, 'pay', { node, to: 0, coin })
}
