import type { Tone } from '@peerlab/engine'

const namesByLetter = { a: 'good', b: 'bad', c: 'second', d: 'special' } as const

export type ToneName = Exclude<Tone, keyof typeof namesByLetter>

export const toneNames: readonly ToneName[] = ['good', 'bad', 'second', 'special', 'idle', 'dead']

/** Every way to write one of the four tones that aren't gray. */
export const coloredTones = Object.entries(namesByLetter).flat() as readonly Tone[]

/** Replaces a letter with the name that it stands for. Call it before you compare a tone that an author supplied. */
export function toneName(tone: Tone): ToneName {
  return Object.hasOwn(namesByLetter, tone) ? namesByLetter[tone as keyof typeof namesByLetter] : (tone as ToneName)
}

/** Returns copies of the items in which every tone is a name. */
export function withToneNames<Item extends { readonly tone: Tone }>(items: readonly Item[]): Item[] {
  return items.map((item) => ({ ...item, tone: toneName(item.tone) }))
}

/** Returns a copy of a table in which the keys that are letters have become names. */
export function keyByToneName<Table extends { readonly [Key in Tone]?: unknown }>(table: Table): Table {
  return Object.fromEntries(Object.entries(table).map(([key, value]) => [toneName(key as Tone), value])) as Table
}
