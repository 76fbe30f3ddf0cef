import {
  otherWorkspaceStatus,
  workspaceIdName,
  workspacePaths,
  type LabSnapshot,
  type LabWorkspace,
  type LabWrite,
  type WriteResult,
} from '../../../stage/protocol/lab-workspace.ts'
import { strings } from './strings.ts'

const requestTimeoutMs = 10_000

type Failure = Extract<WriteResult, { readonly kind: 'failed' }>

/** The workspace of the server that sent this page. A request that fails resolves with the reason. */
export class RemoteWorkspace implements LabWorkspace {
  readonly id: string

  constructor(id: string) {
    this.id = id
  }

  async read(labs: readonly string[]): Promise<readonly LabSnapshot[]> {
    const answer = await this.#post<LabSnapshot[]>(workspacePaths.read, labs)
    return Array.isArray(answer) ? answer : labs.map(() => answer)
  }

  write(change: LabWrite): Promise<WriteResult> {
    return this.#post<WriteResult>(workspacePaths.write, change)
  }

  async #post<Answer>(path: string, body: unknown): Promise<Answer | Failure> {
    try {
      const response = await fetch(path, {
        method: 'POST',
        headers: { 'content-type': 'application/json', [workspaceIdName]: this.id },
        body: JSON.stringify(body),
        signal: AbortSignal.timeout(requestTimeoutMs),
      })
      if (response.ok) return (await response.json()) as Answer
      if (response.status === otherWorkspaceStatus)
        return { kind: 'failed', reason: strings.otherWorkspace(location.port) }
      const isExplained = response.headers.get('content-type')?.startsWith('text/plain')
      return { kind: 'failed', reason: isExplained ? await response.text() : strings.unreachable(location.port) }
    } catch {
      return { kind: 'failed', reason: strings.unreachable(location.port) }
    }
  }
}
