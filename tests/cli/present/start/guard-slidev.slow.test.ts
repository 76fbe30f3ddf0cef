import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { SlideServer } from '../../../../cli/present/start/slide-server.ts'
import { sendRequest } from '../../../stage/support/send-request.ts'
import { createTempDir } from '../../../support/temp-dir.ts'
import { unusedPort } from '../../support/ports.ts'

const viteConfig = `function configureServer({ middlewares }) {
  middlewares.stack.unshift({ route: '/unlisted', handle: (request, response) => response.end('reached') })
}
export default { plugins: [{ name: 'unlisted', configureServer }], optimizeDeps: { noDiscovery: true } }`

test('a deck without our theme or addon refuses another site a route that nobody has listed', async () => {
  const dir = createTempDir()
  writeFileSync(join(dir, 'slides.md'), '---\ntheme: none\n---\n\n# One\n')
  writeFileSync(join(dir, 'vite.config.ts'), viteConfig)
  const server = new SlideServer(join(dir, 'slides.md'), await unusedPort())
  onTestFinished(async () => {
    server.stop()
    await server.ended()
  })
  await server.ready()
  const postFrom = (origin: string) => sendRequest(`${server.url}unlisted`, { origin }, 'POST')
  expect(await postFrom(new URL(server.url).origin)).toBe('200 reached')
  expect(await postFrom('https://other.example')).toBe(
    '403 This development server only answers its own pages. A link or a typed URL can open a slide, but not a file.',
  )
})
