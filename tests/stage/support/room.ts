import { once } from 'node:events'
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { WebSocket, type ClientOptions } from 'ws'
import { projectRoot } from '../../../cli/shared/project.ts'
import { bundlerOfSent } from '../../../cli/grading/bundle-sent.ts'
import { bundleForSlide } from '../../../course/labs/bundle-for-slide.ts'
import {
  ownPath,
  phonePath,
  roomPath,
  type News,
  type Participant,
  type Say,
  type Welcome,
} from '../../../stage/messages.ts'
import { StageServer, type StageOptions } from '../../../stage/stage-server.ts'
import { unusedPort } from '../../cli/support/ports.ts'

const key = 'the-leaders-key'

/** With time for a machine that is busy with other tests. */
const bundleSent = bundlerOfSent({ most: 3, longest: 60_000, least: 60_000 })

export interface RoomOptions extends Partial<StageOptions> {
  readonly labs?: readonly string[]
  /** What the folder has that is shown, beside an empty page. */
  readonly files?: { readonly [path: string]: string | Uint8Array }
}

/** A shared stage without slides, with a leader and phones that speak to it as the pages do. */
export async function openRoom({ labs = [], files = {}, ...options }: RoomOptions = {}) {
  const folder = mkdtempSync(join(tmpdir(), 'peerlab-room-'))
  for (const [path, text] of Object.entries({ 'index.html': '<head></head>', ...files })) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), text)
  }
  for (const lab of labs) cpSync(join(projectRoot, 'labs', lab), join(folder, 'labs', lab), { recursive: true })
  const port = await unusedPort()
  const server = new StageServer({
    site: folder,
    phone: folder,
    practice: async () => folder,
    embed: async () => folder,
    read: async () => folder,
    record: async () => undefined,
    runLive: async () => ({}),
    bundleFile: bundleForSlide,
    bundleSent,
    workspace: folder,
    port,
    entry: 'slides.md',
    shared: { key, host: () => '127.0.0.1' },
    ...options,
  })
  await server.listen()
  // A stage that is not shared listens at one of the addresses of this name only.
  const host = 'shared' in options && options.shared === undefined ? 'localhost' : '127.0.0.1'
  const url = `http://${host}:${port}`

  /** What holds, as a window hears it; `say` for the leader alone. */
  async function window(headers: Record<string, string> = {}, options: ClientOptions = {}) {
    const socket = new WebSocket(`ws://${host}:${port}${roomPath}`, { headers, ...options })
    socket.on('error', () => socket.terminate())
    const known = new Map<string, unknown>()
    const answered: string[] = []
    const waiting = new Set<() => void>()
    let greeting: Welcome | undefined
    socket.on('message', (data) => {
      const { entries, welcome, answers } = JSON.parse((data as Buffer).toString()) as News
      greeting ??= welcome
      if (answers !== undefined) answered.push(answers)
      for (const [name, value] of entries)
        if (value === null) known.delete(name)
        else known.set(name, value)
      for (const look of waiting) look()
    })
    await new Promise((done) => socket.once('message', done))
    return {
      known,
      /** What it has said, as far as the server has heard it. */
      answered,
      room: () => greeting?.room,
      welcome: () => greeting,
      isOpen: () => socket.readyState === socket.OPEN,
      say: (name: string, value: unknown, goesOn = false) =>
        socket.send(JSON.stringify({ entry: [name, value], goesOn })),
      /** Sends any text and waits until the server has handled it. False if the connection is closed instead. */
      sendRaw: (text: string) =>
        new Promise<boolean>((resolve) => {
          const onClose = () => resolve(false)
          if (socket.readyState !== socket.OPEN) return onClose()
          socket.once('close', onClose).once('pong', () => {
            socket.off('close', onClose)
            resolve(true)
          })
          socket.send(text)
          socket.ping()
        }),
      leave: async () => {
        socket.close()
        await once(socket, 'close')
      },
      /** Resolves when something holds, and never by time alone. */
      // oxlint-disable-next-line typescript/no-explicit-any -- each entry has a shape of its own
      until: (holds: (value: any) => boolean, name: string) =>
        new Promise<unknown>((done) => {
          const look = () => {
            if (!holds(known.get(name))) return
            waiting.delete(look)
            done(known.get(name))
          }
          waiting.add(look)
          look()
        }),
    }
  }

  /** A phone loads the page, which brings its cookie, and keeps it. */
  function phone(cookie = '') {
    const ask = async (request: RequestInit): Promise<Response> => {
      if (cookie === '') cookie = (await fetch(url + phonePath)).headers.get('set-cookie')!.split(';')[0]!
      return fetch(url + ownPath, { ...request, headers: { cookie, ...request.headers } })
    }
    return {
      cookie: () => cookie,
      /** Its page also listens to the room, and only then it counts as there. */
      open: () => window({ cookie }),
      me: async () => (await (await ask({ method: 'POST', body: '{}' })).json()) as Participant,
      say: async (what: Say | string, headers = {}) => {
        const body = typeof what === 'string' ? what : JSON.stringify(what)
        const response = await ask({ method: 'POST', body, headers })
        return { status: response.status, text: await response.text() }
      },
    }
  }

  return {
    url,
    folder,
    window,
    leaderCookie: `peerlab-${port}=${key}`,
    leader: () => window({ cookie: `peerlab-${port}=${key}` }),
    phone,
    close: async () => {
      await server.close()
      rmSync(folder, { recursive: true, force: true })
    },
  }
}
