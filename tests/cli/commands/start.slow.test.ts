import { once } from 'node:events'
import type { NetworkInterfaceInfo } from 'node:os'
import { describe, expect, it, test } from 'vitest'
import { isPortFree } from '../../../cli/present/start/ports.ts'
import { localAddresses } from '../../../cli/present/start/share.ts'
import { waitForExit, peerlab, start } from '../support/peerlab.ts'
import { close, listening, unusedPort } from '../support/ports.ts'

test("prefers a physical network's address over virtual and link-local ones", () => {
  const adapter = (address: string, internal = false) =>
    [{ address, internal, family: 'IPv4' }] as NetworkInterfaceInfo[]
  const interfaces = {
    lo: adapter('127.0.0.1', true),
    'vEthernet (WSL)': adapter('172.28.0.1'),
    Ethernet: adapter('169.254.7.7'),
    docker0: adapter('172.17.0.1'),
    'Wi-Fi': adapter('192.168.1.5'),
  }
  expect(localAddresses(interfaces)).toEqual(['192.168.1.5', '172.28.0.1', '172.17.0.1', '169.254.7.7'])
})

describe.concurrent('peerlab start', () => {
  // Tests can't send Ctrl+C on Windows.
  it.skipIf(process.platform === 'win32')(
    'the slide server prints its URL on one line, and releases its port on exit',
    async () => {
      const port = await unusedPort()
      const child = start(['start', '--port', String(port), '--no-open'])
      const ended = waitForExit(child)
      const [line] = (await Promise.race([once(child.stdout!, 'data'), ended])) as [string]
      expect(line).toBe(`Peerlab is at http://localhost:${port}/ (press Ctrl+C to stop)\n`)
      const page = await fetch(`http://localhost:${port}/`)
      expect(page.status).toBe(200)
      expect(await page.text()).toEqual(expect.stringContaining('<title>Peerlab'))
      child.kill('SIGINT')
      expect(await ended).toEqual({ code: 0, stdout: line, stderr: '' })
      expect(await isPortFree(port)).toBe(true)
    },
  )

  it.skipIf(process.platform === 'win32')('reuses a running server only if it serves the same deck', async () => {
    const port = await unusedPort()
    const course = start(['start', '--port', String(port), '--no-open'])
    const ended = waitForExit(course)
    await Promise.race([once(course.stdout!, 'data'), ended])
    // This proxy is unreachable, which proves that local requests bypass it.
    const proxyUrl = `http://127.0.0.1:${await unusedPort()}`
    const proxy = { NODE_USE_ENV_PROXY: '1', HTTP_PROXY: proxyUrl, http_proxy: proxyUrl }
    const again = await peerlab(['start', '--port', String(port), '--no-open'], { env: proxy })
    const other = await peerlab(['start', 'gossip', '--port', String(port), '--no-open'])
    course.kill('SIGINT')
    expect(again).toEqual({
      code: 0,
      stdout: `Peerlab is at http://localhost:${port}/ (already running)\n`,
      stderr: '',
    })
    expect({ code: other.code, stdout: other.stdout }).toEqual({ code: 3, stdout: '' })
    expect(other.stderr).toMatch(
      new RegExp(
        `^Error: Port ${port} is already serving slides/course.md.\nStop that .+ start 03-gossip --no-open --port \\d+\n$`,
      ),
    )
    expect((await ended).code).toBe(0)
  })

  it.each(['127.0.0.1', '0.0.0.0'])("rejects a port that's taken on %s and suggests a free one", async (host) => {
    const port = await unusedPort()
    const other = await listening(port, host)
    other.on('connection', (socket) => socket.destroy())
    const { code, stdout, stderr } = await peerlab(['start', '--port', String(port)])
    await close(other)
    expect({ code, stdout }).toEqual({ code: 3, stdout: '' })
    const [, free] = new RegExp(`^Error: Port ${port} is in use .+\\n.+--port (\\d+)\\n$`).exec(stderr)!
    expect(Number(free)).toBeGreaterThan(port)
  })
})
