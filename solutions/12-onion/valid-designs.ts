import type { ValidDesign } from '@peerlab/engine/judging'

export const validDesigns: readonly ValidDesign[] = [
  // The ciphertext identifies a cell as well as its nonce does.
  {
    name: 'remembers-the-start-of-the-ciphertext',
    changes: [['nonceOf(message.bytes).join()', 'message.bytes.subarray(44, 67).join()']],
  },
  // A relay doesn't have to forward a cell at once, and a mix doesn't.
  {
    name: 'delays-each-cell-at-random',
    changes: [
      [
        'this.#host.send(to, cell)',
        'this.#host.setTimer(`mix ${nonceOf(layers).join()}`, 500 * this.#host.random.next(), { to, cell })',
      ],
      [
        'onTimer(name: string): void {',
        "onTimer(name: string, held): void {\nif (name.startsWith('mix')) return this.#host.send(held.to, held.cell)",
      ],
    ],
  },
  {
    name: 'mixes-each-batch-with-a-dummy-cell',
    changes: [
      ['this.#host.send(to, cell)', "if (this.#pool.push([to, cell]) === 1) this.#host.setTimer('mix', 200)"],
      [
        'onTimer(name: string): void {',
        `#pool = []
        onTimer(name: string): void {
          if (name === 'mix') {
            this.#send(this.#options.relays[0].address, new Uint8Array())
            for (const [to, cell] of this.#host.random.shuffle(this.#pool.splice(0))) this.#host.send(to, cell)
          }`,
      ],
    ],
  },
  // The guard only has to be random and permanent, so it can be chosen before the first request.
  {
    name: 'chooses-its-guard-at-startup',
    changes: [
      ['  onCommand(', '  onStart(): void {\nthis.#chooseRelays()\n}\n  onCommand('],
      ["storage.set('guard', guard)", "if (saved === undefined) storage.set('guard', guard)"],
    ],
  },
  // A cache per sender is enough if a circuit has only one sender. Any damaged response may also end a circuit.
  {
    name: 'ties-a-circuit-to-its-previous-hop',
    changes: [
      [
        'const nonce = nonceOf(message.bytes).join()',
        'const circuit = this.#circuitsByInboundKey.get(publicKeyOf(message.bytes).join())\n' +
          'if (circuit && circuit.from !== from) return\nconst nonce = [from, nonceOf(message.bytes)].join()',
      ],
      ['if (layer === null) return undefined', 'if (layer === null) return (this.#currentCircuit = undefined)'],
    ],
  },
  // Layers can be built recursively, and their lengths tried in any order.
  {
    name: 'wraps-recursively-and-peels-shortest-first',
    changes: [
      [
        '): Uint8Array {\n  const inside = textBytes(text, cellBytes - hops.length * layerBytes)',
        `size = cellBytes): Uint8Array {
        const inside = hops[1] ? wrap(text, site, hops.slice(1), size - layerBytes) : textBytes(text, size - layerBytes)
        return addLayer({ command: hops[1] ? 'pass' : 'ask', address: hops[1]?.address ?? site, inside }, hops[0])`,
      ],
      ['cell.length; end >= layerBytes; end -=', '(cell.length % layerBytes) + layerBytes; end <= cell.length; end +='],
    ],
  },
  // A forgery may be remembered by all of its bytes, and a relay owes only one response per request.
  {
    name: 'remembers-forgeries-and-counts-responses',
    changes: [
      ['has(nonce)', 'has(nonce) || this.#seenNonces.has(String.fromCharCode(...message.bytes))'],
      [
        "this.#host.report('refused', { reason: 'damaged' })",
        'this.#seenNonces.add(String.fromCharCode(...message.bytes))',
      ],
      [
        'bytes: inside.length',
        'owed: 1 + (this.#circuitsByInboundKey.get(publicKey.join())?.owed ?? 0), bytes: inside.length',
      ],
      [
        'this.#sendBack(circuit, cell)',
        'if (circuit.owed === 0) return false\ncircuit.owed--\nthis.#sendBack(circuit, cell)',
      ],
    ],
  },
]
