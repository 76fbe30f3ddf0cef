import { randomBytes } from 'node:crypto'
import type { IncomingMessage, ServerResponse } from 'node:http'
import { seatsEntry, type Seat } from './messages.ts'
import type { Room } from './room.ts'
import { isRemoved, Refused } from './said.ts'
import type { Store } from './store.ts'

/** So many take part at the same time. */
export const maxPhones = 400
/** A day in which everybody's browser forgets its cookies ten times. */
const maxKnown = 10 * maxPhones

export interface Phone {
  /** The first phone is 1. */
  readonly number: number
  /** Empty where nobody gave one. */
  readonly name: string
  /** 0 where nobody said it. */
  readonly row: number
  /** Created by `rehearse --room`. */
  readonly isSimulated?: boolean
}

/**
 * Who takes part with a phone or another browser. A cookie tells them apart: it comes with the page, and whoever sends it
 * back is one participant, however often the page is loaded or open. They count while a page of theirs is open.
 */
export class Phones {
  readonly #room: Room
  /** By the cookie. */
  readonly #phones: Map<string, Phone>
  /** By the cookie: how many pages are open. */
  readonly #pages = new Map<string, number>()

  /** @param onChange is called when somebody comes or goes */
  constructor(room: Room, store: Store, onChange: () => void) {
    this.#room = room
    this.#phones = store.table('phones')
    room.greet((request) => {
      const id = idOf(request)
      if (id === undefined) return () => {}
      const count = (by: 1 | -1): void => {
        const pages = (this.#pages.get(id) ?? 0) + by
        if (pages === 0) this.#pages.delete(id)
        else this.#pages.set(id, pages)
        if (this.#phones.has(id)) onChange()
      }
      count(1)
      return () => count(-1)
    })
  }

  /** The participant who sends a request, if it is one. */
  of(request: IncomingMessage): Phone | undefined {
    return this.#phones.get(idOf(request) ?? '')
  }

  /** Makes a participant of whoever sends a request. */
  join(request: IncomingMessage): Phone {
    const id = idOf(request)
    if (id === undefined)
      throw new Refused('This browser keeps no cookies. Allow them for this page, and load it again.')
    const known = this.#phones.get(id)
    if (known !== undefined) return known
    if (this.here().length >= maxPhones || this.#phones.size >= maxKnown)
      throw new Refused(`The room is full: ${maxPhones} phones take part.`)
    const phone: Phone = { number: this.#highestNumber() + 1, name: '', row: 0 }
    this.#phones.set(id, phone)
    return phone
  }

  change({ number }: Phone, change: Partial<Omit<Phone, 'number'>>): void {
    for (const [id, phone] of this.#phones) if (phone.number === number) this.#phones.set(id, { ...phone, ...change })
  }

  isConnected(cookie: string): boolean {
    return this.#pages.has(cookie)
  }

  /** Those with an open page. */
  here(): readonly Phone[] {
    return Array.from(this.#phones).flatMap(([id, phone]) => (this.#pages.has(id) ? [phone] : []))
  }

  /** Everybody who took part, the first phone first. */
  all(): readonly Phone[] {
    return [...this.#phones.values()]
  }

  nameOf({ name }: Phone): string {
    return isRemoved(this.#room, name) ? '' : name
  }

  tell(): void {
    const here = new Set(this.here())
    // Slides look up a seat by number, so a participant who was deleted leaves an empty one.
    const seats = Array.from({ length: this.#highestNumber() }, (): Seat => ({ name: '', row: 0, isHere: false }))
    for (const phone of this.all()) {
      const isHere = here.has(phone)
      seats[phone.number - 1] = { name: isHere ? this.nameOf(phone) : '', row: phone.row, isHere }
    }
    this.#room.say(seatsEntry, seats)
  }

  #highestNumber(): number {
    return Math.max(0, ...this.all().map(({ number }) => number))
  }
}

/** Browsers keep one set of cookies for all ports of a computer. */
const cookieName = ({ socket }: IncomingMessage): string => `peerlab-phone-${socket.localPort}`

function idOf(request: IncomingMessage): string | undefined {
  return new RegExp(`(?:^|; )${cookieName(request)}=([\\w-]{22})(?:;|$)`).exec(request.headers.cookie ?? '')?.[1]
}

/** Gives a browser the cookie by which it is known from its next request on, if it has none. */
export function markPhone(request: IncomingMessage, response: ServerResponse): void {
  if (idOf(request) !== undefined) return
  const id = randomBytes(16).toString('base64url')
  // Lax, and not Strict: who scans the room's code a second time is still the same.
  response.setHeader('set-cookie', `${cookieName(request)}=${id}; Path=/; HttpOnly; SameSite=Lax`)
}
