/** Variants of board.ts, and the puzzles' answers. The tests in tests/labs/message-board run them. */

/** Replaces text that occurs exactly once. */
export type Edit = readonly [from: string, to: string]

export interface Mistake {
  /** Part of the first failure's message. */
  readonly message: string
  readonly edits: readonly Edit[]
}

const wrong = (message: string, ...edits: Edit[]): Mistake => ({ message, edits })

/** Known-wrong boards, by the first step that they fail. */
export const mistakes: { readonly [step: number]: { readonly [name: string]: Mistake } } = {
  1: {
    "doesn't listen": wrong('the `listen` addresses', ['addresses: { listen },', '']),
    'never saves its key': wrong('Store the key on the first run', ['store.writeKey(privateKeyToProtobuf(key))', '']),
    'has a secp256k1 key': wrong('must have an Ed25519 key', ["'Ed25519'", "'secp256k1'"]),
    'has no muxer': wrong('Yamux', ['[yamux()]', '[]']),
    'drops the peer ID': wrong('Another peer answered', ['dial(address)', 'dial(address.decapsulateCode(421))']),
    'accepts any address': wrong('With no peer ID to compare', ['peerIdIn(address) === undefined', 'false']),
    "takes a relay's ID": wrong('has to end the address', ['peerIdIn(address)', "String(address).split('/p2p/')[1]"]),
  },
  2: {
    'never subscribes': wrong("hasn't subscribed", ['pubsub.subscribe(topic)', '']),
    'needs a peer to publish': wrong('rejected with no peers', ['allowPublishToZeroTopicPeers: true,', '']),
    "doesn't store its own post": wrong("Your own post isn't in the store", ['store.add(post)\n  await', 'await']),
    'forwards before validating': wrong(
      'forwarded an invalid message',
      ['pubsub.topicValidators.set(topic,', 'new Map().set(topic,'],
      ["'message', (event)", "'message', async (event)"],
      ['if (post !== undefined) store.add(post)', 'if (post && (await isAuthentic(post))) store.add(post)'],
    ),
    'accepts with true': wrong('TopicValidatorResult.Accept', ['return TopicValidatorResult.Accept', 'return true']),
    "doesn't await the signature check": wrong('stored an invalid post', ['&& (await isAuthentic', '&& (isAuthentic']),
  },
  3: {
    'omits the length prefix': wrong('length-prefixed', ['frames.write(encodeHistory', 'stream.send(encodeHistory']),
    'ignores the limit': wrong('The request had a limit of 2', ['store.latest(limit)', 'store.latest()']),
    'serves without closing': wrong('left the stream open', ['await stream.close({ signal })\n  }', '}']),
    'reads any request': wrong('waited for a request of over', [', { maxDataLength: maxRequestBytes }', '']),
    'reads any history': wrong('waited for a history of over', [', { maxDataLength: maxHistoryBytes }', '']),
    'serves without a deadline': wrong('handler kept waiting', ['(syncTimeoutMs)\n    abort', '(1e6)\n    abort']),
    'catches up without a deadline': wrong('catchUp() kept waiting', ['(syncTimeoutMs)\n  //', '(1e6)\n  //']),
    'opens a stream without a deadline': wrong('cover the whole exchange', ['{\n    signal,', '{']),
    'leaks after a success': wrong('catchUp() leaked its stream', ['await stream.close({ signal })\n    for', 'for']),
    'leaks after a failure': wrong('failed and leaked its stream', ['stream.abort(error as Error)', '']),
    'trusts a history': wrong("doesn't pass through your topic validator", ['if (await isAuthentic(post)) ', '']),
    'catches up only once': wrong(
      'Catch up every time',
      ['await node.register(', 'const seen = new Set()\nawait node.register('],
      ['onConnect: (peer) => {', 'onConnect: (peer) => {\nif (seen.has(`${peer}`)) return\nseen.add(`${peer}`)'],
    ),
    'hides a failed catch-up': wrong('never called options.onError', ['.catch(options.onError)', '.catch(() => {})']),
  },
  4: {
    "joins IPFS's DHT": wrong('The DHT needs dhtProtocol', ['protocol: dhtProtocol,', '']),
    'is a DHT client': wrong('`clientMode: false`', ['clientMode: false,', '']),
    'drops private addresses': wrong('ignored a peer at 127.0.0.1', ['peerInfoMapper: passthroughMapper,', '']),
    'looks up another key': wrong("didn't look up your own peer ID", ['.toMultihash().bytes', '.publicKey.raw']),
    'never iterates over its lookup': wrong('iterate over', ['await Array.fromAsync(', 'void (']),
  },
  5: {
    'has no relay transport': wrong('Add circuitRelayTransport()', [', circuitRelayTransport()', '']),
    "doesn't gossip over a relay": wrong('GossipSub needs', ['runOnLimitedConnection: true,\n        ...', '...']),
    "doesn't serve over a relay": wrong('give handle()', ['Streams,\n    runOnLimitedConnection: true,', 'Streams,']),
    "doesn't catch up over a relay": wrong('over a limited connection', ['notifyOnLimitedConnection: true,', '']),
    'redials a relayed peer': wrong('over a limited connection', ['connection.newStream(', 'node.dialProtocol(peer, ']),
  },
  6: {
    'has one rate limit for all peers': wrong('its own allowance', ['penalty(allowance)', "penalty('everyone')"]),
    'limits authors': wrong('stored most of a flood', ['(allowance)', '(decodePost(message.data)?.author)']),
    'allows no burst': wrong('allowance of 10 or more', ['postsPerWindow = 30', 'postsPerWindow = 5']),
    'never refills': wrong('has to refill', ['duration: windowSeconds,', 'duration: windowSeconds * 1000,']),
    'hangs up on the publisher': wrong("Hang up on the validator's sender", ['hangUp(sender)', 'hangUp(message.from)']),
    'allows any number of streams': wrong('more than 4 sync streams', ['maxInboundStreams: maxSyncStreams,', '']),
    'waits for the peer to close': wrong('abort the stream at the deadline', ['    abortAtDeadline', 'void ']),
  },
}

/** A correct board that makes other choices than the solution wherever the README leaves one open. */
export const alternative: readonly Edit[] = [
  // It names its services differently, and stores its own posts through GossipSub.
  ['pubsub: gossipsub({\n        allowPublishToZeroTopicPeers: true,', 'gossip: gossipsub({ emitSelf: true,'],
  ['const { pubsub } = node.services', 'const pubsub = node.services.gossip'],
  ['store.add(post)\n  await node.services.pubsub', 'await node.services.gossip'],
  ['dht: kadDHT({', 'kademlia: kadDHT({'],
  // It keeps GossipSub's defaults, which the provided code has to cope with.
  ['...gossipOptions,', ''],
  // It hangs up on a flood.
  [
    'if (consumedPoints > postsPerWindow) return TopicValidatorResult.Ignore',
    'if (consumedPoints > postsPerWindow) return node.hangUp(sender).then(() => TopicValidatorResult.Ignore)',
  ],
  // It refuses a whole history if one post is forged.
  [
    'for (const post of history) {',
    "if ((await Promise.all(history.map(isAuthentic))).includes(false)) throw new Error('Forged')\nfor (const post of history) {",
  ],
  // It catches up with every peer, without waiting for identify.
  [
    'await node.register(syncProtocol, {',
    "node.addEventListener('peer:connect', ({ detail }) => void catchUp(node, detail, options).catch(options.onError))\nvoid ({",
  ],
  // It dials each peer that the lookup finds.
  [
    'await Array.fromAsync(node.peerRouting.getClosestPeers(key, { signal }))',
    'for await (const { id } of node.peerRouting.getClosestPeers(key, { signal })) await node.dial(id).catch(() => {})',
  ],
]

export const puzzles: readonly { readonly error: string; readonly fix: Edit }[] = [
  { error: 'EncryptionFailedError: At least one protocol', fix: ['connectionEncryption:', 'connectionEncrypters:'] },
  { error: 'EncryptionFailedError: Payload peer id', fix: ['id = carol.peerId', 'id = bob.peerId'] },
  { error: 'NoValidAddressesError', fix: ['udp/${port}/quic-v1', 'tcp/${port}'] },
  { error: 'UnsupportedProtocolError', fix: ["handle('/echo/1.1.0'", "handle(['/echo/1.1.0', '/echo/1.0.0']"] },
  { error: 'LimitedConnectionError', fix: ["newStream('/echo/1.0.0')", "newStream('/echo/1.0.0', options)"] },
]
