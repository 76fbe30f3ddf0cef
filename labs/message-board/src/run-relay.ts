/** `npm run relay`: a circuit relay for step 5. It takes `--port` and `--lan`, and keeps its address when it restarts. */
import { randomBytes } from 'node:crypto'
import { parseArgs } from 'node:util'
import { circuitRelayServer } from '@libp2p/circuit-relay-v2'
import { generateKeyPairFromSeed } from '@libp2p/crypto/keys'
import { identify } from '@libp2p/identify'
import { noise } from '@libp2p/noise'
import { tcp } from '@libp2p/tcp'
import { yamux } from '@libp2p/yamux'
import { createLibp2p } from 'libp2p'
import { listenAddress, privateNetworksOnly } from './addresses.ts'
import { formatStartError } from './format.ts'
import { lockDirectory } from './lock.ts'
import { stablePort } from './port.ts'
import { Store } from './store.ts'

const reservations = {
  // The default is 15, and a board that has quit keeps its slot for up to 2 hours.
  maxReservations: 1000,
  // The defaults would cut a chat every 2 minutes, and one history can exceed their 128 KiB.
  defaultDurationLimit: 24 * 60 * 60 * 1000,
  defaultDataLimit: 2n ** 24n,
}

try {
  // Unlike npm, pnpm passes the "--" on.
  const args = process.argv.slice(process.argv[2] === '--' ? 3 : 2)
  const { values } = parseArgs({ args, options: { port: { type: 'string' }, lan: { type: 'boolean' } } })
  const dir = '.boards/.relay'
  const store = Store.open(dir)
  lockDirectory(dir, 'A relay')
  if (store.readKey() === undefined) store.writeKey(randomBytes(32))
  const seed = store.readKey()
  if (seed?.length !== 32) throw new Error(`${dir}/key is damaged. Restore it, or delete it to get a new address.`)
  const node = await createLibp2p({
    privateKey: await generateKeyPairFromSeed('Ed25519', seed),
    addresses: { listen: [listenAddress({ ...values, port: await stablePort(dir, values.port) })] },
    // A relay uses its oldest connection to a board, so it has to drop a dead one soon.
    connectionMonitor: { pingInterval: 5000, pingTimeout: { maxTimeout: 5000 } },
    connectionGater: privateNetworksOnly,
    transports: [tcp()],
    connectionEncrypters: [noise()],
    streamMuxers: [yamux()],
    services: { identify: identify(), relay: circuitRelayServer({ reservations }) },
  })
  console.log('The relay is running. Start a board with:')
  for (const address of node.getMultiaddrs()) console.log(`  npm start -- <name> --relay ${address.toString()}`)
} catch (error) {
  console.error(formatStartError(error))
  process.exit(1)
}
