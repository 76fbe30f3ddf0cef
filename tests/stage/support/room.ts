import { once } from 'node:events'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { inject } from 'vitest'
import { WebSocket, type ClientOptions } from 'ws'
import { copyDirectory } from '../../../shared/copy-directory.ts'
import { bundleForSlide } from '../../../compiler/labs/bundle-for-slide.ts'
import {
  participantPath,
  phonePath,
  roomPath,
  type ServerMessage,
  type Participant,
  type ParticipantInput,
  type Welcome,
} from '../../../stage/protocol/messages.ts'
import { StageServer } from '../../../stage/stage-server.ts'
import type { StageOptions } from '../../../stage/stage-options.ts'
import { unusedPort } from '../../cli/support/ports.ts'
import { createTempDir } from '../../support/temp-dir.ts'

const key = 'the-leaders-key'

/** Stands in for the bundler. Only a file that's just `{` fails to compile. */
const buildUpload: StageOptions['buildUpload'] = async (_lab, files) => ({
  name: Object.keys(files)[0]!,
  className: 'Lab',
  ...(Object.values(files).includes('{') ? { problem: 'Unexpected end' } : { code: Object.values(files).join() }),
})

export function offeredLabs(ids: readonly string[]): StageOptions['labs'] {
  const read = (id: string) => readFileSync(join(inject('starterWorkspace'), 'labs', id, 'manifest.json'), 'utf8')
  return new Map(ids.map((id) => [id, JSON.parse(read(id))]))
}

export interface RoomOptions extends Partial<Omit<StageOptions, 'labs'>> {
  readonly labs?: readonly string[]
  /** The labs that the session offers. Default: `labs`. */
  readonly offered?: StageOptions['labs']
  /** Extra files to serve, in addition to an empty index.html. */
  readonly files?: { readonly [path: string]: string | Uint8Array }
}

/** Starts a shared server with no slides, and returns helpers that act as presenter windows and phones. */
export async function openRoom({ labs = [], offered, files = {}, ...options }: RoomOptions = {}) {
  const folder = createTempDir()
  for (const [path, text] of Object.entries({ 'index.html': '<head></head>', ...files })) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), text)
  }
  for (const lab of labs) copyDirectory(join(inject('starterWorkspace'), 'labs', lab), join(folder, 'labs', lab))
  const port = await unusedPort()
  const server = new StageServer({
    decks: async () => folder,
    phone: async () => folder,
    practice: async () => folder,
    embed: async () => folder,
    read: async () => folder,
    stills: async () => folder,
    record: async () => undefined,
    runLive: async () => ({}),
    bundleFile: bundleForSlide,
    buildUpload,
    labs: offered ?? offeredLabs(labs),
    workspace: folder,
    port,
    entry: 'slides.md',
    shared: { key, host: () => '127.0.0.1' },
    ...options,
  })
  await server.listen()
  // An unshared server listens on only one of the addresses that localhost resolves to.
  const host = 'shared' in options && options.shared === undefined ? 'localhost' : '127.0.0.1'
  const url = `http://${host}:${port}`

  /** Connects a window that mirrors the session state. Only a presenter window can change entries. */
  async function window(headers: Record<string, string> = {}, options: ClientOptions = {}) {
    const socket = new WebSocket(`ws://${host}:${port}${roomPath}`, { headers, ...options })
    socket.on('error', () => socket.terminate())
    const state = new Map<string, unknown>()
    const acknowledged: string[] = []
    const waiters = new Set<() => void>()
    let welcomeMessage: Welcome | undefined
    socket.on('message', (data) => {
      const { entries, welcome, answers } = JSON.parse((data as Buffer).toString()) as ServerMessage
      welcomeMessage ??= welcome
      if (answers !== undefined) acknowledged.push(answers)
      for (const [name, value] of entries)
        if (value === null) state.delete(name)
        else state.set(name, value)
      for (const check of waiters) check()
    })
    await new Promise((done) => socket.once('message', done))
    return {
      state,
      /** The names of the entries whose changes the server has acknowledged, in order. */
      acknowledged,
      room: () => welcomeMessage?.room,
      welcome: () => welcomeMessage,
      isOpen: () => socket.readyState === socket.OPEN,
      send: (name: string, value: unknown, goesOn = false) =>
        socket.send(JSON.stringify({ entry: [name, value], goesOn })),
      /** Sends raw text and waits until the server has handled it. Resolves to false if the connection closes first. */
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
      /** Resolves once an entry satisfies the predicate. It has no timeout of its own. */
      // oxlint-disable-next-line typescript/no-explicit-any -- each entry has a different type
      until: (predicate: (value: any) => boolean, name: string) =>
        new Promise<unknown>((done) => {
          const check = () => {
            if (!predicate(state.get(name))) return
            waiters.delete(check)
            done(state.get(name))
          }
          waiters.add(check)
          check()
        }),
    }
  }

  /** Simulates a phone, which loads the page once to get its cookie and reuses it afterward. */
  function phone(cookie = '') {
    const send = async (request: RequestInit): Promise<Response> => {
      if (cookie === '') cookie = (await fetch(url + phonePath)).headers.get('set-cookie')!.split(';')[0]!
      return fetch(url + participantPath, { ...request, headers: { cookie, ...request.headers } })
    }
    return {
      cookie: () => cookie,
      /** Opens the WebSocket, which is what makes a phone count as connected. */
      open: () => window({ cookie }),
      me: async () => (await (await send({ method: 'POST', body: '{}' })).json()) as Participant,
      send: async (input: ParticipantInput | string, headers = {}) => {
        const body = typeof input === 'string' ? input : JSON.stringify(input)
        const response = await send({ method: 'POST', body, headers })
        return { status: response.status, text: await response.text() }
      },
    }
  }

  return {
    url,
    folder,
    window,
    presenterCookie: `peerlab-${port}=${key}`,
    presenter: () => window({ cookie: `peerlab-${port}=${key}` }),
    phone,
    close: () => server.close(),
  }
}
