import type { Address } from '../core/address.ts'
import type { Command, Data } from '../core/data.ts'
import { sha256 } from '../crypto/hash.ts'
import type { Host } from '../core/host.ts'

/** How much room an address table has, in places. One address stands at one place. */
export interface TableOptions {
  /** Places for addresses that a connection succeeded with. */
  readonly tried: number
  /** At how many of these the addresses of one group may stand. */
  readonly triedPerGroup: number
  /** Places for addresses that somebody told of. */
  readonly heard: number
  /** At how many of these may stand what the peers of one group tell. */
  readonly heardPerGroup: number
}

/**
 * What a node can do beside its table. `testBeforeEvict`: now and then it calls whom {@link AskedTable.test} names.
 * `feelers`: it calls addresses that the table has only heard of, to test them. `anchors`: two more connections, which
 * are the first after a restart. `moreOutgoing`: twelve connections in place of eight. `banUnsolicited`: it does not
 * listen to many addresses at once from peers that were not asked.
 */
export type Countermeasure = 'testBeforeEvict' | 'feelers' | 'anchors' | 'moreOutgoing' | 'banUnsolicited'

/** What a node asks of the table that it gets its peers from. */
export interface AskedTable {
  /** Who stands where: from 0 on, place by place. To look at. */
  readonly tried: ReadonlyMap<number, Address>
  readonly heard: ReadonlyMap<number, Address>
  /** What the node does beside it: three at most. */
  readonly countermeasures: readonly Countermeasure[]
  /** A peer has told of an address. */
  hear(address: Address, source: Address): void
  /** A connection with this address succeeded, whoever opened it. */
  answered(address: Address): void
  /** The node called, and nobody answered. */
  failed(address: Address): void
  /** Whom to call next. */
  choose(): Address | undefined
  /** Whom to call only to see whether it still answers. */
  test(): Address | undefined
  /** Writes to storage what has to survive a restart. */
  save(): void
}

/** One method of the table is to be called. */
export type TableQuestion = Command &
  (
    | { readonly type: 'hear'; readonly addresses: readonly Address[]; readonly source: Address }
    | { readonly type: 'answered' | 'failed'; readonly address: Address }
    | { readonly type: 'choose'; readonly count: number }
    | { readonly type: 'test' | 'save' | 'show' }
  )

/** Calls the method that a question is for, and reports what it gives back. */
export function answerQuestion(table: AskedTable, question: TableQuestion, host: Host): void {
  switch (question.type) {
    case 'hear':
      for (const address of question.addresses) table.hear(address, question.source)
      return
    case 'answered':
      return table.answered(question.address)
    case 'failed':
      return table.failed(question.address)
    case 'choose':
      return host.report(
        'answer',
        Array.from({ length: question.count }, () => table.choose() ?? null),
      )
    case 'test':
      return host.report('answer', table.test() ?? null)
    case 'save':
      return table.save()
    case 'show': {
      const { tried, heard, countermeasures } = table
      return host.report('answer', { tried: [...tried], heard: [...heard], countermeasures } as unknown as Data)
    }
  }
}

/** The input of {@link keyedHash}, by the number of its parts: a new buffer costs more than its hash. */
const inputs: { readonly bytes: Uint8Array; readonly view: DataView }[] = []

/** A whole number from 0 to 2^32 - 1 that nobody can foresee who does not know the key. */
export function keyedHash(key: number, ...parts: readonly number[]): number {
  const { bytes, view } = (inputs[parts.length] ??= newInput(8 * (parts.length + 1)))
  view.setFloat64(0, key)
  for (let i = 0; i < parts.length; i++) view.setFloat64(8 * (i + 1), parts[i]!)
  const digest = sha256(bytes)
  return digest[0]! * 2 ** 24 + ((digest[1]! << 16) | (digest[2]! << 8) | digest[3]!)
}

function newInput(length: number): (typeof inputs)[number] {
  const bytes = new Uint8Array(length)
  return { bytes, view: new DataView(bytes.buffer) }
}
