/** One connection to js-libp2p 3.3.11 (Yamux 8.0.1) over loopback, as `peerlab live 06c-wire --with libp2p` dials it. */
import { hexToBytes } from '../../crypto/hash.ts'
import type { LocalPeer, RemotePeer } from '../../layers/wire/layers.ts'
import { protocolIds } from '../../layers/wire/multistream.ts'

const fromHex = (text: string): Uint8Array => hexToBytes(text.replace(/\s/g, ''))

export const sampleLocal: LocalPeer = {
  publicKey: fromHex('0801122056ddf124b2119292aa4f9f8454f247c3c9a86c9ce1ddc01fa216958b2d484ffb'),
  listenAddresses: [fromHex('047f00000106b3bb')],
  protocols: [protocolIds.identify, protocolIds.ping],
  agent: 'peerlab',
}

export const sampleRemote: RemotePeer = {
  id: '12D3KooWBUAdfqnSyDkq7mAb6LVMujXGBRe7UGMwUB5UZyPLJhaA',
  publicKey: fromHex('08011220188ab6d269c4a36d44713d7d218dd5626f5b302c4746e7125fd09c0a1caf76bb'),
  address: fromHex('047f000001069f95'),
}

/** The ping that the recording echoes. */
export const samplePing: Uint8Array = Uint8Array.from({ length: 32 }, (_, i) => 0xa0 + i)

export type Turn = 'upgrade' | 'identifyRequest' | 'credit' | 'confirmations' | 'answers' | 'pingRequest'

/**
 * Every byte that js-libp2p sent, decrypted and in order. The columns are version and type, flags, ID, length, and body.
 * After `identifyRequest`, the dialer opened stream 1 for ping and stream 3 for identify.
 */
export const recording: Readonly<Record<Turn, Uint8Array>> = {
  upgrade: fromHex('132f6d756c746973747265616d2f312e302e300a0d2f79616d75782f312e302e300a'),
  identifyRequest: fromHex(`
    0002 0001 00000000 00000000
    0001 0001 00000002 00000000
    0000 0000 00000002 00000024 132f6d756c746973747265616d2f312e302e300a0f2f697066732f69642f312e302e300a`),
  credit: fromHex(`
    0001 0000 00000002 00000014
    0001 0000 00000002 00000010
    0001 0000 00000002 00000066
    0001 0004 00000002 00000000
    0001 0002 00000001 00000014
    0001 0000 00000001 00040012
    0001 0002 00000003 00000014
    0001 0000 00000003 00040010`),
  confirmations: fromHex(`
    0000 0000 00000001 00000014 132f6d756c746973747265616d2f312e302e300a
    0000 0000 00000003 00000014 132f6d756c746973747265616d2f312e302e300a
    0000 0000 00000001 00000012 112f697066732f70696e672f312e302e300a
    0000 0000 00000003 00000010 0f2f697066732f69642f312e302e300a`),
  answers: fromHex(`
    0000 0000 00000003 0000015e
      dc022a0a697066732f302e312e30321d6a732d6c69627032702f332e332e3131206e6f64652f32342e32302e300a24080112
      20188ab6d269c4a36d44713d7d218dd5626f5b302c4746e7125fd09c0a1caf76bb1208047f000001069f952231047f000001
      06aea4a5032600240801122056ddf124b2119292aa4f9f8454f247c3c9a86c9ce1ddc01fa216958b2d484ffb1a0e2f697066
      732f69642f312e302e301a102f697066732f70696e672f312e302e3042a9010a2408011220188ab6d269c4a36d44713d7d21
      8dd5626f5b302c4746e7125fd09c0a1caf76bb120203011a3b0a26002408011220188ab6d269c4a36d44713d7d218dd5626f
      5b302c4746e7125fd09c0a1caf76bb1096cea4ffab341a0a0a08047f000001069f952a40c91257afee7795dcff79cafba03f
      3e9c4d58bf2380d5a05d32ee5a25770d7a7282790e833b2ce62afb089d508f6a032d270d9d49ebbd108ae1f7a9b2d503ea06
    0001 0004 00000003 00000000
    0001 0000 00000001 00080020
    0001 0000 00000001 00100000
    0001 0000 00000003 00080000
    0000 0000 00000001 00000020 a0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebf
    0001 0004 00000001 00000000`),
  pingRequest: fromHex(`
    0001 0001 00000004 00000000
    0000 0000 00000004 00000026 132f6d756c746973747265616d2f312e302e300a112f697066732f70696e672f312e302e300a
    0001 0000 00000004 00040014
    0001 0000 00000004 00080012
    0000 0000 00000004 00000020 7347bf20643dced88497837bba3d8360124b6565d0278167684a35cb4fd269d4
    0001 0004 00000004 00000000`),
}
