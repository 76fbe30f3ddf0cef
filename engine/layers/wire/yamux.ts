/** Yamux frames: https://github.com/hashicorp/yamux/blob/master/spec.md */
import { checkInteger } from '../../core/validation.ts'

export const frameTypes = { DATA: 0, WINDOW_UPDATE: 1, PING: 2, GO_AWAY: 3 } as const
export const frameFlags = { SYN: 1, ACK: 2, FIN: 4, RST: 8 } as const
export const headerBytes = 12
/** The credit with which each direction of a stream starts, in bytes. */
export const initialWindow = 262_144

/** A decoded Yamux frame: the fields of its header, and its body. */
export type YamuxFrame = {
  /** 0 is DATA, 1 WINDOW_UPDATE, 2 PING, and 3 GO_AWAY. */
  readonly type: number
  /** Any combination of the bits SYN (1), ACK (2), FIN (4), and RST (8). */
  readonly flags: number
  /** The stream ID, or 0 for the connection itself. */
  readonly id: number
  /** Depending on the type: the size of the body, added credit, a value to echo, or an error code. */
  readonly length: number
  /** Empty unless the type is DATA. */
  readonly body: Uint8Array
}

/** By default, there are no flags, the body is empty, and `length` is the size of the body. */
export type OutgoingFrame = Pick<YamuxFrame, 'type' | 'id'> & Partial<YamuxFrame>

/** Applies the defaults. Throws a RangeError if the frame can't be encoded. */
export function completeFrame(frame: OutgoingFrame): YamuxFrame {
  const { type, id, flags = 0, body = new Uint8Array(), length = body.length } = frame
  checkInteger("the frame's type", type, { min: 0, max: 0xff })
  checkInteger("the frame's flags", flags, { min: 0, max: 0xffff })
  checkInteger("the frame's id", id, { min: 0, max: 0xffff_ffff })
  checkInteger("the frame's length", length, { min: 0, max: 0xffff_ffff })
  if (type !== frameTypes.DATA && body.length > 0) throw new RangeError('only a DATA frame can have a body')
  if (type === frameTypes.DATA && length !== body.length)
    throw new RangeError(`the DATA frame's length is ${length}, but its body has ${body.length} bytes`)
  return { type, flags, id, length, body }
}

export function encodeFrame({ type, flags, id, length, body }: YamuxFrame): Uint8Array {
  const bytes = new Uint8Array(headerBytes + body.length)
  const header = new DataView(bytes.buffer)
  header.setUint8(1, type)
  header.setUint16(2, flags)
  header.setUint32(4, id)
  header.setUint32(8, length)
  bytes.set(body, headerBytes)
  return bytes
}

export function typeName(type: number): string {
  return Object.keys(frameTypes)[type] ?? `type ${type}`
}

export function flagNames(flags: number): string[] {
  return Object.entries(frameFlags).flatMap(([name, bit]) => (flags & bit ? name : []))
}

/** Such as `DATA+SYN`. */
export function frameName({ type, flags }: Pick<YamuxFrame, 'type' | 'flags'>): string {
  return [typeName(type), ...flagNames(flags)].join('+')
}
