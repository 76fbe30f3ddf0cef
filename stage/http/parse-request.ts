import * as v from 'valibot'
import type { IncomingMessage } from 'node:http'
import { removedEntry } from '../protocol/messages.ts'
import type { Room } from '../session/room.ts'

export const maxNameChars = 24

/** Whitespace and invisible characters, except for the joiners inside Persian and Indic words and inside emoji. */
const unprintable = /(?:(?!(?<=[^\p{ASCII}\p{C}\s])[\u200c\u200d][^\p{ASCII}\p{C}\s])[\p{C}\s])+/gu

/** A request that the server declines. The message is shown to the participant. */
export class RejectedRequestError extends Error {}

/** Reads a request's body as text. Throws if it's longer than `maxChars`. */
export async function readBody(request: IncomingMessage, maxChars: number): Promise<string> {
  let body = ''
  // Drain and discard an oversized body, because a client that's still sending wouldn't receive our response.
  for await (const chunk of request.setEncoding('utf8') as AsyncIterable<string>)
    if (body.length <= maxChars) body += chunk
  if (body.length > maxChars) throw new RejectedRequestError(`The request is too long (limit: ${maxChars} characters).`)
  return body
}

/** Parses a JSON request body and validates it against a schema. */
export function parseJsonBody<Schema extends v.GenericSchema>(schema: Schema, text: string): v.InferOutput<Schema> {
  try {
    return v.parse(schema, JSON.parse(text))
  } catch {
    throw new RejectedRequestError('Invalid request. This page may be out of date, so try reloading it.')
  }
}

/** Normalizes user input to one line of printable text. */
export function toSingleLine(text: string): string {
  return text.replace(unprintable, ' ').trim()
}

/** Like {@link toSingleLine}, for public text. It's truncated, and refused if the presenter has removed the same text. */
export function sanitizeLine(room: Room, text: string, maxChars: number): string {
  const line = Array.from(toSingleLine(text)).slice(0, maxChars).join('')
  if (isRemoved(room, line)) throw new RejectedRequestError('The presenter has removed this text.')
  return line
}

export function isRemoved(room: Room, text: string): boolean {
  const removed = room.get(removedEntry)
  return (
    text !== '' &&
    Array.isArray(removed) &&
    removed.some((removedText) => String(removedText).toLowerCase() === text.toLowerCase())
  )
}
