import { join } from 'node:path'
import { namesIn } from '../../shared/list-files.ts'
import { DiskStore, type DiskStoreOptions } from '../node/disk-store.ts'
import { NodeStore } from '../node/live-node.ts'
import { UnreadableStore } from '../node/unreadable-store.ts'

/** A hosted network's logs. If the disk fails, the network carries on in memory, and the logs catch up later. */
export class NetworkStorage {
  readonly #dir: string | undefined
  readonly #onWarning: (text: string) => void
  readonly #stores: DiskStore[] = []
  #isSaved = true

  /** @param dir undefined to keep everything in memory */
  constructor(dir: string | undefined, onWarning: (text: string) => void) {
    this.#dir = dir
    this.#onWarning = onWarning
  }

  /** False from a failed write until every log has caught up. */
  get isSaved(): boolean {
    return this.#isSaved
  }

  /**
   * Nothing can replace the keys and accounts in the registry, so it has to be intact.
   *
   * @throws UnreadableStore
   */
  openRegistry(): NodeStore {
    const dir = this.#dir
    if (dir === undefined) return new NodeStore()
    const file = join(dir, 'registry.log')
    const store = this.#open(file, { startOver: dir })
    const hasLogs = namesIn(dir).some((name) => name.endsWith('.log'))
    if (hasLogs && !store.values.has('origin')) throw new UnreadableStore(file, "the network's keys are missing", dir)
    return store
  }

  /** Skips damaged lines with a warning, because a node can download a missing block from the others. */
  open(name: string): NodeStore {
    if (this.#dir === undefined) return new NodeStore()
    return this.#open(join(this.#dir, `${name}.log`), { onDamage: this.#onWarning })
  }

  /** Retries the writes that have failed. */
  flush(): void {
    for (const store of this.#stores) {
      store.flush()
      if (!store.isSaved) return
    }
    if (!this.#isSaved) this.#onWarning('The chain is being saved again, and no block was lost.')
    this.#isSaved = true
  }

  #open(file: string, options: DiskStoreOptions): DiskStore {
    const store = DiskStore.open(file, { ...options, onWriteError: (error) => this.#onWriteError(error) })
    this.#stores.push(store)
    return store
  }

  #onWriteError({ message }: Error): void {
    if (!this.#isSaved) return
    this.#isSaved = false
    this.#onWarning(
      `Can't save the chain in ${this.#dir} (${message}).\n` +
        'It continues in memory, so keep this process running until you have freed up space or fixed the directory.',
    )
  }
}
