/** Reading progress 1 counts one numbered section per slide. This maps those numbers to a chapter's sections. */

/** How many numbered sections each module had. These are historical, so they don't change when a deck does. */
const counts: { readonly [module: string]: number } = {
  '01-centralized-vs-decentralized': 35,
  '02-discovery': 34,
  '03-gossip': 40,
  '04-partitions': 36,
  '05-eclipse': 36,
  '06-libp2p': 40,
  '07-nat': 38,
  '08-dos': 37,
  '09-search': 30,
  '10-swarms': 33,
  '11-trust': 30,
  '12-privacy': 28,
  '13-chains': 33,
  '14-storage': 33,
  '15-futures': 29,
}

/** Parses a list such as `5-7, 12`. */
export function parseNumbers(list: string): number[] {
  return list.split(',').flatMap((range) => {
    const [, from, to = from] = /^\s*(\d+)(?:-(\d+))?\s*$/.exec(range) ?? []
    if (from === undefined || Number(to) < Number(from))
      throw new Error(`"${list}" isn't a list of section numbers. Write it like <!-- replaces 5-7, 12 -->.`)
    return Array.from({ length: Number(to) - Number(from) + 1 }, (_, i) => Number(from) + i)
  })
}

/** Throws if a number is repeated, or if the module never had it. */
export function checkNumbers(module: string, all: readonly number[]): void {
  const count = counts[module] ?? 0
  const invalid = all.find((number, i) => number < 1 || number > count || all.indexOf(number) !== i)
  if (invalid !== undefined)
    throw new Error(`Can't replace section ${invalid}. List each number from 1 to ${count} under one heading at most.`)
}

/**
 * Assigns each of a module's old numbers to exactly one section. A number that no section lists goes where the number
 * before it went. If no section lists any, the numbers are spread evenly.
 */
export function assignNumbers(module: string, listed: readonly (readonly number[])[]): number[][] {
  const count = counts[module] ?? 0
  const all = listed.flat()
  checkNumbers(module, all)
  const assigned = listed.map((): number[] => [])
  let section = 0
  for (let number = 1; number <= count; number++) {
    if (all.length === 0) section = Math.floor(((number - 1) * listed.length) / count)
    else if (all.includes(number)) section = listed.findIndex((numbers) => numbers.includes(number))
    assigned[section]!.push(number)
  }
  return assigned
}
