import type { IncomingMessage } from 'node:http'
import { isForwarded, isLocalRequest, isLoopbackAddress } from './loopback-address.ts'

export interface SharingOptions {
  /** The presenter token. See presenter-token.ts. */
  readonly key: string
  /** Returns this machine's current address on the local network, or undefined if it's offline. */
  readonly host: () => string | undefined
  /** The origin of a tunnel or proxy that forwards to this server, such as `https://talk.example.com`. */
  readonly publicOrigin?: string | undefined
}

export const notSharedRefusal = "This presentation isn't shared.\nAsk the presenter to run: npx peerlab start --share"

/** Returns the origin that the audience connects to, or undefined if the session is unshared or has no network. */
export function audienceOrigin(shared: SharingOptions | undefined, port: number): string | undefined {
  if (shared?.publicOrigin !== undefined) return shared.publicOrigin
  const host = shared?.host()
  return host === undefined ? undefined : `http://${host}:${port}`
}

/** Whether a request came through a proxy on this machine that the server wasn't told about. */
export function needsPublicUrl(request: IncomingMessage, shared: SharingOptions | undefined): boolean {
  // An unshared server listens only on localhost, so a proxy is the only way in from elsewhere.
  if (shared === undefined) return !isLocalRequest(request)
  return shared.publicOrigin === undefined && isLoopbackAddress(request.socket.remoteAddress) && isForwarded(request)
}
