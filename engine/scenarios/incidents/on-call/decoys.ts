/**
 * Harmless events that begin around the same time as the outage. They have their own random stream and cost no CPU
 * time, so they say nothing about the cause and never change which blocks are late.
 */
import { deriveStream } from '../../../core/random.ts'
import type { Simulation } from '../../../core/simulation.ts'
import type { Millis } from '../../../core/time.ts'
import type { Annotation } from '../../../measures/telemetry.ts'
import { between } from '../background.ts'
import type { IncidentContext } from '../incident.ts'
import { clients, components, durationMs, maxWorkshopSeed, peers } from './wire.ts'

interface Scene {
  readonly context: IncidentContext
  readonly simulation: Simulation
  readonly victim: string
  readonly suspect: string
  readonly from: Millis
}

interface Decoy {
  readonly suspects: readonly string[]
  /** Follows the suspect's name in the debrief. */
  readonly text: string
  readonly start: (scene: Scene) => void
}

const decoysPerRun = 2

const decoys: readonly Decoy[] = [
  { suspects: peers, text: 'starts sending four pings per second', start: (scene) => ping(scene, 250) },
  { suspects: clients, text: 'starts sending two pings per second', start: (scene) => ping(scene, 500) },
  { suspects: peers, text: 'lets its clock drift', start: (scene) => warn(scene, 'clock skew is above 500 ms') },
  { suspects: clients, text: 'switches to an old API', start: (scene) => warn(scene, 'API v1 is deprecated') },
  {
    suspects: components,
    text: 'reloads its configuration',
    start: ({ context, suspect, from }) => context.monitor.annotate(from, `${suspect} config reloaded`),
  },
]

/** Starts a seed's decoys, and describes them. An audience has only minutes, so its outage has none. */
export function startDecoys(context: IncidentContext, simulation: Simulation, victim: string): Annotation[] {
  if (context.conditions !== 'incident' || context.seed <= maxWorkshopSeed) return []
  const random = deriveStream(context.seed, 'decoys')
  return random.sample(decoys, decoysPerRun).map(({ suspects, text, start }) => {
    const suspect = random.pick(suspects)
    const from = 1000 * between(random, 26, 42)
    start({ context, simulation, victim, suspect, from })
    return { time: from, text: `${suspect} ${text}, which does no harm.` }
  })
}

/** We inject the pings, because sending them would change the latencies that the suspect's other packets draw. */
function ping({ context, simulation, victim, suspect, from }: Scene, intervalMs: Millis): void {
  const nodeOf = (name: string): number => simulation.addresses.nodeOf(context.addressOf(name))
  for (let time = from; time < durationMs; time += intervalMs)
    simulation.schedule(time, 'ping', () => simulation.inject(nodeOf(suspect), nodeOf(victim), { type: 'ping' }))
}

function warn({ context, victim, suspect, from }: Scene, text: string): void {
  for (let time = from; time < durationMs; time += 7000)
    context.monitor.log(victim, 'warn', `${text} peer=${suspect}`, time)
}
