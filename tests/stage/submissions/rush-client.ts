import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { statSync } from 'node:fs'
import { join } from 'node:path'
import { WebSocket } from 'ws'
import {
  labWorkPath,
  roomPath,
  slidePositionEntry,
  type LabWork,
  type LabWorkReceipt,
  type ServerMessage,
  type SlidePosition,
} from '../../../stage/protocol/messages.ts'
import { unusedPort } from '../../cli/support/ports.ts'
import { createTempDir } from '../../support/temp-dir.ts'

export interface ServerOptions {
  readonly workspace: string
  readonly sessionFile: string
  /** A blocked scorer never returns. */
  readonly scorer: 'sandbox' | 'blocked'
  /** A full disk has room for 1 to 1,024 more bytes of submissions, and a stalled one never finishes a sync. */
  readonly disk: 'healthy' | 'full' | 'stalled'
}

export type Server = Awaited<ReturnType<typeof startServer>>

/** Starts a server in its own process, and connects a presenter window and an audience window. */
export async function startServer(options: ServerOptions) {
  const port = await unusedPort()
  const key = crypto.randomUUID()
  const program = join(import.meta.dirname, 'rush-server.ts')
  const node = [process.execPath, program, JSON.stringify({ ...options, port, key })]
  const isFull = options.disk === 'full'
  const [command, ...args] = isFull ? [...limitFileSize(`${options.sessionFile}.submissions`), ...node] : node
  const child = spawn(command!, args, {
    // The limit would also apply to the compile cache, which other tests share, and to a redirected stderr.
    env: { ...process.env, PEERLAB_WORKSPACE: options.workspace, ...(isFull && { NODE_DISABLE_COMPILE_CACHE: '1' }) },
    stdio: ['ignore', 'ignore', isFull ? 'ignore' : 'inherit', 'ipc'],
  })
  const exited = once(child, 'exit')
  const unlessExited = (promise: Promise<unknown>): Promise<unknown> =>
    Promise.race([promise, exited.then(() => Promise.reject(new Error('The server has exited.')))])
  const events = new Set<unknown>()
  child.on('message', (event) => events.add(event))
  async function until(event: 'listening' | 'scoring' | 'syncing'): Promise<void> {
    while (!events.has(event)) await unlessExited(once(child, 'message'))
  }
  await until('listening')

  const roomUrl = `ws://127.0.0.1:${port}${roomPath}`
  const presenter = new WebSocket(roomUrl, { headers: { cookie: `peerlab-${port}=${key}` } })
  const audience = new WebSocket(roomUrl)
  for (const socket of [presenter, audience]) socket.on('error', () => socket.terminate())
  await Promise.all([once(presenter, 'message'), once(audience, 'message')])

  return {
    until,
    isUp: () => !child.killed && child.exitCode === null && child.signalCode === null,
    /** Resolves to the response, to the text of a refusal, or to undefined if there's no response. */
    post: (work: LabWork): Promise<LabWorkReceipt | string | undefined> =>
      fetch(`http://127.0.0.1:${port}${labWorkPath}`, { method: 'POST', body: JSON.stringify(work) })
        .then(async (response) => (response.ok ? ((await response.json()) as LabWorkReceipt) : await response.text()))
        .catch(() => undefined),
    showSlide: (slide: number) => presenter.send(JSON.stringify({ entry: [slidePositionEntry, { slide, clicks: 0 }] })),
    onAudienceSlide: (listener: (slide: number) => void) =>
      audience.on('message', (data: Buffer) => {
        for (const [name, value] of (JSON.parse(data.toString()) as ServerMessage).entries)
          if (name === slidePositionEntry) listener((value as SlidePosition).slide)
      }),
    /** Resolves once the server has handled the presenter's changes, and the audience has all that it was sent. */
    async flushWindows(): Promise<void> {
      for (const socket of [presenter, audience]) {
        socket.ping()
        await unlessExited(once(socket, 'pong'))
      }
    },
    async stop(signal: NodeJS.Signals): Promise<void> {
      child.kill(signal)
      await exited
    },
  }
}

/** Returns a command prefix under which the kernel cuts a write short at the end of this file's last block. */
function limitFileSize(file: string): string[] {
  // A block has 512 or 1,024 bytes, depending on the shell.
  const probe = join(createTempDir(), 'block')
  spawnSync('sh', ['-c', `trap '' XFSZ; ulimit -f 1; printf %2000s x > "$0"`, probe])
  const blocks = Math.floor(statSync(file).size / statSync(probe).size) + 1
  return ['sh', '-c', `ulimit -f ${blocks} && exec "$@"`, 'sh']
}
