import type { ValidDesign } from '@peerlab/engine/judging'

export const validDesigns: readonly ValidDesign[] = [
  // ACK only has to be on a stream's first frame, if there is one, and any frame for an unknown stream may get RST.
  {
    name: 'acknowledges-lazily-and-resets-unknown-streams',
    changes: [
      [
        'this.link = link',
        'this.link = { isDialer: link.isDialer, onStream: (pipe) => link.onStream(pipe), send: (frame) => link.send(this.#withOpeningFlag(frame)) }',
      ],
      ['this.link.send({ type: WINDOW_UPDATE, flags, id })', 'stream.openingFlag = flags'],
      ['  #owed = 0\n\n', '  #owed = 0\n  openingFlag = 0\n\n'],
      [
        '  #isInbound(id: number)',
        `#withOpeningFlag(frame: Parameters<YamuxLink['send']>[0]) {
          const stream = this.streams.get(frame.id)
          const flags = (frame.flags ?? 0) | (stream?.openingFlag ?? 0)
          if (stream) stream.openingFlag = 0
          return { ...frame, flags }
        }
        #isInbound(id: number)`,
      ],
      [
        'this.#acceptStream(frame.id)\n',
        'this.#acceptStream(frame.id)\nelse if (!this.streams.has(frame.id)) this.link.send({ type: DATA, flags: RST, id: frame.id })\n',
      ],
    ],
  },
  // Only a stream's bytes count, so an echo needn't wait for a whole ping, and a pinger can close its side right away.
  {
    name: 'streams-echoes-and-closes-early',
    changes: [
      ['while (stream.input.length >= PING_BYTES)', 'if (stream.input.length > 0)'],
      ['stream.write(stream.input.take(PING_BYTES))', 'stream.write(stream.input.take())'],
      ['stream.write(payload)', 'stream.write(payload)\nstream.close()'],
    ],
  },
  // Frames may have any size, and credit may be returned as soon as 1,024 bytes are owed.
  {
    name: 'sends-small-frames-and-updates',
    changes: [
      ['65_536', '10_000'],
      ['this.#owed < WINDOW_BYTES / 2 || this.pipe.ended', 'this.#owed < 1024'],
    ],
  },
]
