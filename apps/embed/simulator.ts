/** The worker for embedded demos. The build step registers the scenarios to include. */
import '../../ui/sandbox/hide-builtins.ts'
import { scenarios } from '@peerlab/engine'
import type { PlayerResponse, PlayerRequest } from '../../ui/player/messages.ts'
import { serveRuns } from '../../ui/player/serve-runs.ts'
import { withoutFunctions, type SimulatorReadyMessage } from './simulator-messages.ts'

interface WorkerScope {
  onmessage: ((event: { readonly data: PlayerRequest }) => void) | null
  postMessage(message: PlayerResponse | SimulatorReadyMessage, transfer?: ArrayBuffer[]): void
}
const scope = globalThis as unknown as WorkerScope

/** Announces the available scenarios, and then serves run requests. */
export function simulate(): void {
  scope.postMessage({ kind: 'scenarios', scenarios: scenarios.map(withoutFunctions) })
  serveRuns(
    { listen: (listener) => (scope.onmessage = ({ data }) => listener(data)), send: scope.postMessage.bind(scope) },
    () => {
      throw new Error("Labs aren't available in embedded demos.")
    },
  )
}
