import { sha256 } from '@peerlab/engine'
import { SubjectError } from '@peerlab/engine/judging'
import { onScopeDispose, ref, shallowRef } from 'vue'
import { NodeStore } from '../../../network/node/live-node.ts'
import { NodeClient, type NodeStatus } from '../../../network/node/node-client.ts'
import { dialRoom, UplinkError } from '../../../network/node/uplink.ts'
import { safeLine } from '../../../shared/safe-text.ts'
import type { LabCode } from '../../../ui/labs/code/messages.ts'
import { getOrCreateToken } from '../room.ts'
import { workerFor } from '../run-place.ts'
import { strings } from '../strings.ts'
import { sandboxProgram } from './sandbox-program.ts'

const maxOutputLines = 50
const maxNotices = 4

/** By genesis ID. A node keeps its chain when it restarts, but downloads it again after a page reload. */
const stores = new Map<string, NodeStore>()

/** Runs the code in the editor as a node on the network of the server that served this page. */
export function useNode(codeNow: () => Promise<LabCode | undefined>) {
  const status = shallowRef<NodeStatus>()
  const problem = ref('')
  const output = shallowRef<readonly string[]>([])
  const notices = shallowRef<readonly string[]>([])
  /** Unconfirmed posts outlast a restart of the node. */
  const outboxStore = new NodeStore()
  const running = shallowRef<{ readonly client: NodeClient; readonly worker: { terminate(): void } }>()
  let isDisposed = false

  async function join(name: string): Promise<void> {
    const code = await codeNow()
    problem.value = code === undefined ? strings.run.broken : ''
    if (code === undefined || isDisposed) return
    leave()
    output.value = []
    notices.value = []
    const worker = workerFor({ kind: 'node', code })
    const client = new NodeClient({
      dial: dialRoom(location.href),
      secretKey: sha256(new TextEncoder().encode(getOrCreateToken('peerlab.node.key'))),
      name: safeLine(name),
      program: sandboxProgram(worker, print),
      openStore: (chainId) => stores.get(chainId) ?? stores.set(chainId, new NodeStore()).get(chainId)!,
      outboxStore,
      onStatus: (next) => (status.value = next),
      onNotice: (text) => (notices.value = [...notices.value, text].slice(-maxNotices)),
      onWarning: print,
      onFailure: (error) => {
        leave()
        problem.value = explain(error)
      },
    })
    running.value = { client, worker }
    client.start()
  }

  function leave(): void {
    running.value?.client.stop()
    running.value?.worker.terminate()
    status.value = undefined
    running.value = undefined
  }

  /** Returns false if the post was refused. */
  function post(text: string): boolean {
    const refusal = running.value!.client.post(text)
    problem.value = refusal === undefined ? '' : strings.network.refused(refusal)
    return refusal === undefined
  }

  function print(text: string): void {
    output.value = [...output.value, safeLine(text, 500)].slice(-maxOutputLines)
  }

  onScopeDispose(() => {
    isDisposed = true
    leave()
  })
  return { running, status, problem, notices, output, join, leave, post }
}

function explain(error: Error): string {
  if (error instanceof UplinkError)
    return error.reason === 'unreachable' ? strings.network.noSession : strings.network.dropped(error.message)
  const [place = ''] = (error instanceof SubjectError && /at \S+?:\d+/.exec(error.failure.stack ?? '')) || []
  return strings.network.crashed(safeLine(`${error.message} ${place}`, 500))
}
