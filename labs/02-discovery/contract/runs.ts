/** The runs that the tasks and the search share. */
import type { RunSpec } from '@peerlab/engine'

export type Actions = NonNullable<RunSpec['actions']>

/**
 * By default, nodes join within five seconds, and the idle timeout is too long for pings to be needed. Jitter is off,
 * because a get-peers that overtook the welcome would be answered with bye, and only pings could repair that
 * connection.
 */
export function run(seed: number, parameters: { readonly [name: string]: unknown }, actions: Actions = []): RunSpec {
  return {
    scenario: 'bootstrap',
    seed,
    parameters: { joining: 5000, jitter: 0, silence: 90_000, duration: 20_000, limit: 32, ...parameters },
    actions,
  }
}
