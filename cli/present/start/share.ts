import { networkInterfaces } from 'node:os'
import type { SharingOptions } from '../../../stage/http/sharing.ts'
import { getOrCreatePresenterToken } from '../../../stage/http/presenter-token.ts'
import type { Context } from '../../shared/context.ts'
import { UsageError } from '../../shared/failure.ts'
import { workspaceRoot } from '../../shared/project.ts'

/** Virtual adapters for VMs and containers, which the audience can't reach. */
const virtualAdapter = /vEthernet|WSL|Hyper-V|VirtualBox|vbox|VMware|vmnet|docker|^br-|^veth|virbr|podman/i

/** Returns this machine's IPv4 addresses, starting with the one that the audience is most likely to reach. */
export function localAddresses(interfaces = networkInterfaces()): readonly string[] {
  const all = Object.entries(interfaces).flatMap(([name, each = []]) =>
    each
      .filter(({ family, internal }) => family === 'IPv4' && !internal)
      // 169.254.0.0/16 is link-local, which usually means that DHCP failed.
      .map(({ address }) => ({
        address,
        penalty: Number(virtualAdapter.test(name)) + 2 * Number(address.startsWith('169.254.')),
      })),
  )
  return all.sort((a, b) => a.penalty - b.penalty).map(({ address }) => address)
}

/** Validates `--public-url` and returns its origin. */
export function parsePublicUrl(text: string): string {
  const url = /^https?:\/\/\S+$/i.test(text) ? URL.parse(text) : null
  if (url === null) {
    throw new UsageError(
      `Invalid URL "${text}" for --public-url.`,
      'Use the full URL of your tunnel or proxy, such as --public-url https://talk.example.com',
    )
  }
  if (url.href === `${url.origin}/`) return url.origin
  throw new UsageError(
    `--public-url can't include a path, query, or login, but got "${text}".`,
    `Forward the whole host to Peerlab, and use --public-url ${url.origin}`,
  )
}

/** Validates `--site-url` and returns the URL of the site's root, with a trailing slash. */
export function parseSiteUrl(text: string): string {
  const url = /^https?:\/\/\S+$/i.test(text) ? URL.parse(text) : null
  if (url !== null) return `${url.origin}${url.pathname.replace(/\/(?:[^/]*\.html)?$/, '')}/`
  throw new UsageError(
    `Invalid URL "${text}" for --site-url.`,
    'Use the full URL of your published course, such as --site-url https://example.org/peerlab/',
  )
}

/** Returns the presenter token and the audience's address: `publicOrigin`, or else the current LAN address. */
export function startSharing({ out, err }: Context, port: number, publicOrigin?: string): SharingOptions {
  const key = getOrCreatePresenterToken(workspaceRoot)
  if (publicOrigin !== undefined) return { key, host: () => undefined, publicOrigin }
  if (process.platform === 'win32') {
    err.line('If Windows asks whether to allow Node.js on the network, allow it so that your audience can connect.')
  }
  let [last] = localAddresses()
  if (last === undefined)
    err.line('No network connection found. Connect to Wi-Fi or Ethernet so that your audience can open the slides.')
  const host = (): string | undefined => {
    const [current] = localAddresses()
    if (current !== undefined && current !== last)
      out.line(`The audience URL has changed to http://${current}:${port}/`)
    last = current
    return last
  }
  return { key, host }
}

/** Prints the URLs for the audience and for the presenter's notes. */
export function printSharingUrls(
  { out }: Context,
  port: number,
  { key, publicOrigin }: SharingOptions,
  siteUrl?: string,
): void {
  const audience =
    publicOrigin === undefined
      ? describeLocalUrls(port)
      : `${publicOrigin}/ (point your tunnel at http://localhost:${port}/)`
  if (audience === undefined) return
  out.line(`Audience:   ${audience}`)
  out.line(`Your notes: http://localhost:${port}/presenter?key=${key}`)
  out.line('Press q on the slides to show the audience URL, or in your notes to use your phone as a remote.')
  if (siteUrl === undefined)
    out.line("The audience's saved summaries won't link to the chapters and demos. To add links, use --site-url <url>.")
}

export function warnAboutProxy({ err }: Context): void {
  err.line("A browser has connected through a proxy or tunnel, so Peerlab can't tell whether it's yours.")
  err.line("Lab code that's typed there stays in that browser. To change the files in labs/, use your editor.")
  err.line('To present through the proxy, restart with its URL: npx peerlab start --public-url <url>')
}

function describeLocalUrls(port: number): string | undefined {
  const [first, ...others] = localAddresses().map((host) => `http://${host}:${port}/`)
  return others.length === 0 ? first : `${first} (if that doesn't work, try ${others.join(' or ')})`
}
