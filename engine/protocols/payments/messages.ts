import type { Command } from '../../core/data.ts'
import { bytesToHex, sha256, utf8ToBytes } from '../../crypto/hash.ts'
import { listOf, messages, record, reply, request, whole, type MessageOf, type Shape } from '../../layers/shapes.ts'

/** A coin goes to somebody. Each coin can be spent once: two payments with one coin exclude each other. */
export interface Payment {
  readonly id: string
  readonly coin: string
  /** Who gets it: a name, which means nothing to the protocol. */
  readonly to: string
}

/** What a block says. All of it is hashed. */
export interface PaymentBlock {
  /** The id of the block that this one builds on. */
  readonly parent: string
  /** How many blocks lie before it. */
  readonly height: number
  /** The address of the miner: whatever it says. */
  readonly miner: number
  /** Makes blocks of one miner on one parent differ. */
  readonly nonce: number
  readonly payments: readonly Payment[]
}

/** Makes a payment, from here. */
export interface Pay extends Command {
  readonly type: 'pay'
  readonly payment: Payment
}

/** A block has no more payments than this. */
export const maxPayments = 100
const maxNameLength = 64

/** Blocks do not change: each is hashed once, however many nodes ask. */
const ids = new WeakMap<PaymentBlock, string>()

/** 128 bits in hexadecimal. */
export function paymentBlockId(block: PaymentBlock): string {
  const known = ids.get(block)
  if (known !== undefined) return known
  const id = hashOf(block)
  ids.set(block, id)
  return id
}

function hashOf({ parent, height, miner, nonce, payments }: PaymentBlock): string {
  // JSON, so that no two lists of payments look the same.
  const text = JSON.stringify([parent, height, miner, nonce, payments.map(({ id, coin, to }) => [id, coin, to])])
  return bytesToHex(sha256(utf8ToBytes(text)).slice(0, 16))
}

/** Plain characters only: a name is hashed byte by byte. */
const name = ((value) =>
  typeof value === 'string' && value.length <= maxNameLength && /^[\x20-\x7e]*$/.test(value)) as Shape<string>

export const isPayment: Shape<Payment> = record({ id: name, coin: name, to: name })

export const isPaymentBlock: Shape<PaymentBlock> = record({
  parent: name,
  height: whole(1),
  miner: whole(),
  nonce: whole(),
  payments: listOf(isPayment, 0, maxPayments),
})

/** Whether a block fits a chain is for its receiver to find out. */
const ledger = messages({
  /** "Pass this on." */
  payment: { payment: isPayment },
  /** "My chain ends with this block." */
  tip: { id: name },
  /** "Send me this block." */
  'get-block': { ...request, id: name },
})
const blocks = messages({ block: { ...reply, block: isPaymentBlock } })

export type PaymentMessage = MessageOf<typeof ledger.kinds, 'payment'>
export type LedgerTip = MessageOf<typeof ledger.kinds, 'tip'>
export type GetPaymentBlock = MessageOf<typeof ledger.kinds, 'get-block'>
export type PaymentBlockReply = MessageOf<typeof blocks.kinds>
export type LedgerMessage = PaymentMessage | LedgerTip | GetPaymentBlock | PaymentBlockReply

export const isLedgerMessage = ledger.has
export const isBlockReply = blocks.has

/** Returns the payment. Throws for one that every node would drop as malformed. */
export function checkPayment(payment: Payment): Payment {
  if (isPayment(payment)) return payment
  const limits = `id, coin and payee are text of up to ${maxNameLength} ASCII characters each`
  throw new RangeError(`the payment is ${JSON.stringify(payment)}; ${limits}`)
}
