import type { Failure } from '../../shared/failure.ts'
import { optionalPackages, requirePackages } from '../../shared/optional-packages.ts'
import { heardAfter, type HeardAfter } from './heard-after.ts'
import { planLive } from './live-plan.ts'

/** Messages are held back so long that a room can follow them, as the simulator would hold them. */
const latency = 150

/** The run of module 06: gossip among twenty nodes, on real connections and in the simulator. */
export async function runForSlide(): Promise<{ nodes: number; connections: number; heard: HeardAfter }> {
  try {
    requirePackages('A live run', optionalPackages.live)
  } catch (error) {
    // The slide only shows an error's message, so that has to include the fix.
    const { message, wayOut } = error as Failure
    throw new Error(`${message}\n${wayOut}`, { cause: error })
  }
  const { runLive } = await import('./live-run.ts')
  const plan = await planLive({ scenario: 'gossip', seed: 7, parameters: { size: 20, latency } })
  const result = await runLive(plan)
  return { nodes: result.ports.length, connections: result.connections, heard: heardAfter(result) }
}
