import dgram from 'node:dgram'
import dns from 'node:dns'
import { syncBuiltinESMExports } from 'node:module'
import net from 'node:net'
import { getSystemErrorMap } from 'node:util'

/** What Node's own modules do to a socket, or to a resolver, when they reach out. */
const reachesOut = /^(?:open|bind|listen|connect|send|query|getHost)/

/**
 * Takes from this process what Node opens sockets with, for good: the methods beneath its modules. From 25 on Node's
 * permissions close the network; before, they leave it open.
 */
export function closeNetwork(): void {
  if (process.allowedNodeEnvironmentFlags.has('--allow-net')) return
  const [denied] = [...getSystemErrorMap()].find(([, [name]]) => name === 'EACCES')!
  // Waits for a name that nobody looks up: a socket has its handle before it has an address.
  const tcp = new net.Socket().connect({ host: 'nowhere', port: 1, lookup: () => undefined })
  const udp = dgram.createSocket('udp4')
  const state = Object.getOwnPropertySymbols(udp).find(({ description }) => description === 'state symbol')!
  const { handle } = (udp as unknown as Record<symbol, { readonly handle: object }>)[state]!
  // Node opens its standard streams when they are first asked for, and could not do so afterwards.
  const streams = [process.stdout, process.stderr].map(handleOf)
  for (const each of [handleOf(tcp), handle, ...streams, handleOf(new dns.Resolver())]) {
    const methods = Object.getPrototypeOf(each) as Record<string, unknown>
    for (const name of Object.getOwnPropertyNames(methods)) if (reachesOut.test(name)) methods[name] = () => denied
  }
  tcp.destroy()
  udp.close()
  const refuse = (): never => {
    throw new Error('there is no network here')
  }
  for (const names of [dns, dns.promises]) Object.assign(names, { lookup: refuse, lookupService: refuse })
  syncBuiltinESMExports()
}

function handleOf(holder: object): object {
  return (holder as { readonly _handle: object })._handle
}
