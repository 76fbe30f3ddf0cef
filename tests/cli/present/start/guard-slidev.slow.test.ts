import { once } from 'node:events'
import { realpathSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { WebSocket } from 'ws'
import { findPackage } from '../../../../cli/present/course-tree/build-tools.ts'
import { SlideServer } from '../../../../cli/present/start/slide-server.ts'
import { sendRequest } from '../../../stage/support/send-request.ts'
import { createTempDir } from '../../../support/temp-dir.ts'
import { unusedPort } from '../../support/ports.ts'

/** It listens for a page's messages as Slidev's Monaco plugin does, and echoes them. */
const viteConfig = `function configureServer({ middlewares, ws }) {
  middlewares.stack.unshift({ route: '/unlisted', handle: (request, response) => response.end('reached') })
  ws.on('connection', (socket) => socket.on('message', (data) => socket.send('reached ' + JSON.parse(data).event)))
}
export default { plugins: [{ name: 'unlisted', configureServer }], optimizeDeps: { noDiscovery: true } }`

let server: SlideServer

beforeAll(async () => {
  const dir = createTempDir()
  writeFileSync(join(dir, 'slides.md'), '---\ntheme: none\n---\n\n# One\n')
  writeFileSync(join(dir, 'vite.config.ts'), viteConfig)
  server = new SlideServer(join(dir, 'slides.md'), await unusedPort(), { hasOwnDesign: true })
  await server.ready()
}, 120_000)

afterAll(async () => {
  server.stop()
  await server.ended()
})

test('a deck without our theme or addon refuses another site a route that nobody has listed', async () => {
  const getFrom = (origin: string) => sendRequest(`${server.url}unlisted`, { origin })
  expect(await getFrom(new URL(server.url).origin)).toBe('200 reached')
  expect(await getFrom('https://other.example')).toBe(
    '403 This development server only answers its own pages. A link or a typed URL can open a slide, but not a file.',
  )
})

test("Vite's WebSocket passes on hot reloading's messages, but not Monaco's save", async () => {
  const socket = new WebSocket(server.url.replace('http', 'ws'), 'vite-hmr')
  onTestFinished(() => socket.terminate())
  const first = new Promise((resolve) =>
    socket.on('message', (data: Buffer) => data.includes('reached') && resolve(data.toString())),
  )
  await once(socket, 'open')
  for (const event of ['slidev:monaco-write', 'vite:test'])
    socket.send(JSON.stringify({ type: 'custom', event, data: {} }))
  expect(await first).toBe('reached vite:test')
})

test('a deck with its own design has no notes editor', async () => {
  const client = realpathSync(findPackage('@slidev/client')!).replaceAll('\\', '/').replace(/^\//, '')
  const routes = await (await fetch(`${server.url}@fs/${client}/setup/routes.ts`)).text()
  expect(routes.match(/pages\/notes[\w-]*\.vue/g)).toEqual(['pages/notes.vue', 'pages/notes.vue'])
})
