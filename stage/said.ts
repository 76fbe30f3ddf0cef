import * as v from 'valibot'
import type { IncomingMessage } from 'node:http'
import { removedEntry } from './messages.ts'
import type { Room } from './room.ts'

/** Of the name that somebody gives, in characters. */
export const maxName = 24

/** What somebody in the room said does not count. The text is for them. */
export class Refused extends Error {}

/** @param most in characters */
export async function bodyOf(request: IncomingMessage, most: number): Promise<string> {
  let body = ''
  // What is too long is read to its end, and not kept: a client that still sends does not hear an answer.
  for await (const part of request.setEncoding('utf8') as AsyncIterable<string>) if (body.length <= most) body += part
  if (body.length > most) throw new Refused(`That is too long: ${most} characters are the limit.`)
  return body
}

/** What a page of ours sends: JSON of a known shape. */
export function readJson<Shape extends v.GenericSchema>(shape: Shape, text: string): v.InferOutput<Shape> {
  try {
    return v.parse(shape, JSON.parse(text))
  } catch {
    throw new Refused('The room does not understand this. Load the page again, in case it is an old one.')
  }
}

/** One line of ordinary characters, and nothing that the leader has removed. */
export function readLine(room: Room, text: string, most: number): string {
  const line = Array.from(text.replace(/[\p{C}\s]+/gu, ' ').trim())
    .slice(0, most)
    .join('')
  if (isRemoved(room, line)) throw new Refused('The leader has removed this.')
  return line
}

export function isRemoved(room: Room, text: string): boolean {
  const removed = room.get(removedEntry)
  return (
    text !== '' && Array.isArray(removed) && removed.some((each) => String(each).toLowerCase() === text.toLowerCase())
  )
}
