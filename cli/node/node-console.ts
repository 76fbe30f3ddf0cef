import { clearLine, createInterface, cursorTo, type Interface } from 'node:readline'
import { formatHeight } from '../../network/node/lag.ts'
import type { NodeStatus } from '../../network/node/node-client.ts'
import type { Context } from '../shared/context.ts'
import { formatCount } from '../shared/format.ts'

/** Peers can provoke warnings, so they could otherwise flood the terminal. */
const warningIntervalMs = 1000

/** Prints what changes in a node's status, and reads posts from stdin. In a terminal, the prompt shows the head. */
export class NodeConsole {
  readonly #context: Context
  readonly #isJson: boolean
  #reader: Interface | undefined
  #previous: NodeStatus | undefined
  #nextWarningAt = 0

  constructor(context: Context, isJson: boolean) {
    this.#context = context
    this.#isJson = isJson
  }

  /** The node keeps running when stdin ends, so that it can run in the background. */
  open(onLine: (line: string) => void, onInterrupt: () => void): void {
    const terminal = this.#context.out.isLive && process.stdin.isTTY === true && !this.#isJson
    const reader = createInterface({ input: process.stdin, output: terminal ? process.stdout : undefined, terminal })
    reader.on('line', (line) => line.trim() !== '' && onLine(line.trim()))
    reader.on('SIGINT', onInterrupt).on('close', () => (this.#reader = undefined))
    this.#reader = reader
  }

  close(): void {
    this.#clearPrompt()
    this.#reader?.close()
  }

  /** With `--json`, this goes to stderr. */
  line(text: string): void {
    this.#clearPrompt()
    this.#context[this.#isJson ? 'err' : 'out'].line(text)
    this.#reader?.prompt(true)
  }

  warn(text: string): void {
    if (performance.now() < this.#nextWarningAt) return
    this.#nextWarningAt = performance.now() + warningIntervalMs
    this.line(this.#context.out.yellow(text))
  }

  show(status: NodeStatus): void {
    const { out } = this.#context
    const previous = this.#previous
    this.#previous = status
    if (JSON.stringify(status) === JSON.stringify(previous)) return
    if (this.#isJson) return out.line(JSON.stringify(status))
    const { isOnline, name, peers, head, targetHeight, posts } = status
    if (isOnline !== previous?.isOnline)
      this.line(
        isOnline
          ? `Joined as ${name}. To post, type a message and press Enter.`
          : "Not connected. Retrying… If the host's address has changed, run this command again with the new one.",
      )
    const peerCount = formatCount(peers.length, 'peers')
    // Peers change every second under attack, so only the first and the last one get a line.
    const hadPeers = previous !== undefined && previous.peers.length > 0
    if (peers.length > 0 && !hadPeers) this.line(out.dim(`Connected to ${peerCount}.`))
    if (peers.length === 0 && hadPeers) this.line(out.yellow('Your node has no peers left.'))
    const shown = new Set(previous?.posts.map(({ id }) => id))
    for (const post of posts)
      if (!shown.has(post.id)) this.line(`${out.dim(`Block ${post.height}`)}  ${out.bold(post.name)}: ${post.text}`)
    const headText =
      head === null
        ? 'Head: unknown'
        : `Head: ${head.id.slice(0, 8)} at height ${formatHeight(head.height, targetHeight)}`
    if (this.#reader?.terminal) {
      this.#reader.setPrompt(out.cyan(`${headText}, ${peerCount} > `))
      this.#reader.prompt(true)
    } else if (head?.id !== previous?.head?.id) this.line(`${headText}, ${peerCount}`)
  }

  #clearPrompt(): void {
    if (!this.#reader?.terminal) return
    clearLine(process.stdout, 0)
    cursorTo(process.stdout, 0)
  }
}
