import { randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import type { LabCode } from '../../../compiler/labs/lab-code.ts'
import { watchFragment, watchPaths, type WatchState } from '../../../course/labs/watch-state.ts'

export interface LabPageContent {
  readonly html: string
  readonly getState: () => WatchState
  readonly getCode: () => Promise<LabCode | undefined>
}

export interface LabPageServer {
  readonly url: string
  close(): void
}

/** Listens on a free loopback port. The path is unguessable, so other users and websites can't read the student's code. */
export async function serveLabPage({ html, getState, getCode }: LabPageContent): Promise<LabPageServer> {
  const base = `/${randomUUID()}/`
  const routes = new Map<string, () => Promise<string>>([
    [base, async () => html],
    [base + watchPaths.state, async () => JSON.stringify(getState())],
    [base + watchPaths.code, async () => JSON.stringify(await getCode())],
  ])
  const server = createServer(({ url = '' }, response) => {
    const route = routes.get(url)
    if (route === undefined) {
      response.writeHead(404).end()
      return
    }
    const type = url === base ? 'text/html; charset=utf-8' : 'application/json'
    route().then(
      (body) => response.writeHead(200, { 'content-type': type, 'cache-control': 'no-store' }).end(body),
      (error: unknown) => response.writeHead(500, { 'content-type': 'text/plain' }).end(String(error)),
    )
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}${base}#${watchFragment}`,
    close: () => server.close().closeAllConnections(),
  }
}
