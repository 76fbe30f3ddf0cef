import { once } from 'node:events'
import { request, type IncomingMessage, type OutgoingHttpHeaders } from 'node:http'
import { text } from 'node:stream/consumers'

export const upgradeHeaders = { connection: 'upgrade', upgrade: 'websocket' }
export const linkHeaders = {
  'sec-fetch-site': 'cross-site',
  'sec-fetch-mode': 'navigate',
  'sec-fetch-dest': 'document',
}

/** Resolves to the status and the body. Unlike fetch, it can send a browser's own headers, such as Host. */
export async function sendRequest(url: string, headers: OutgoingHttpHeaders = {}, method = 'GET'): Promise<string> {
  const [response] = (await once(request(url, { method, headers }).end(), 'response')) as [IncomingMessage]
  return `${response.statusCode} ${await text(response)}`
}
