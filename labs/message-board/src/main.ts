import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { RELAY_V2_STOP_CODEC } from '@libp2p/circuit-relay-v2'
import { privateKeyFromProtobuf } from '@libp2p/crypto/keys'
import { listenAddress, parseAddress } from './addresses.ts'
import { startBoard } from './board.ts'
import { formatStartError } from './format.ts'
import { lockDirectory } from './lock.ts'
import { stablePort } from './port.ts'
import { Store } from './store.ts'
import { printError, runTerminal } from './terminal.ts'

const usage = `Usage: npm start -- <name> [options]

  <name>             Keep the key and the posts in .boards/<name>
  --peer <address>   Stay connected to this board (repeat for each board)
  --port <number>    Listen on this port (default: the last one, or any free port)
  --lan              Accept connections from other machines
  --relay <address>  Also be reachable through this relay (step 5)`

const syncTimeoutMs = 5000

async function main(): Promise<void> {
  const { values, positionals } = parseArgs({
    // Unlike npm, pnpm passes the "--" on.
    args: process.argv.slice(process.argv[2] === '--' ? 3 : 2),
    allowPositionals: true,
    options: {
      peer: { type: 'string', multiple: true, default: [] },
      port: { type: 'string' },
      lan: { type: 'boolean' },
      relay: { type: 'string' },
      help: { type: 'boolean', short: 'h' },
    },
  })
  if (values.help) return console.log(usage)
  const name = positionals.join(' ')
  if (!/^[\p{L}\d_-]+$/u.test(name))
    throw new Error(`Expected one name, such as alice, but got "${name}". Put "--" before the arguments.\n\n${usage}`)
  const peers = values.peer.map(parseAddress)
  const relay = values.relay === undefined ? undefined : parseAddress(values.relay)

  const dir = join('.boards', name)
  const store = Store.open(dir)
  lockDirectory(dir, `A board named ${name}`)
  const listen = [listenAddress({ ...values, port: await stablePort(dir, values.port) })]
  const onError = (error: unknown): void => printError(error, 'An exchange with a peer failed: ')
  const board = await startBoard({ store, listen, syncTimeoutMs, onError }).catch((error) => {
    throw new Error(formatStartError(error) + keyAdvice(store.readKey(), join(dir, 'key')))
  })
  if (relay !== undefined) {
    if (!board.node.getProtocols().includes(RELAY_V2_STOP_CODEC))
      throw new Error('--relay needs step 5. Add circuitRelayTransport() to the transports in src/board.ts.')
    // If the relay is down, recovery.ts says so, and keeps trying.
    await board.node.listen(relay.encapsulate('/p2p-circuit')).catch(() => {})
  }
  await runTerminal(board, store, peers, relay)
  await board.node.stop()
}

/** libp2p's error for a damaged key doesn't name the file. */
function keyAdvice(key: Uint8Array | undefined, file: string): string {
  try {
    if (key !== undefined) privateKeyFromProtobuf(key)
    return ''
  } catch {
    return `\n${file} isn't a key in libp2p's format. If it's damaged, restore it, or delete it to get a new peer ID.`
  }
}

try {
  await main()
  process.exit(0)
} catch (error) {
  console.error(formatStartError(error))
  process.exit(1)
}
