/** UI strings for the first-spy, Freenet routing, and secret sharing views. */

export const targetStrings = {
  name: 'guesses',
  head: 'The spy blames…',
  guesses: (messages: number, isCorrect: boolean) => `${messages} ${isCorrect ? 'correct' : 'wrong'}`,
  distance: (hops: number, isShort: boolean) =>
    hops === 0 ? 'source' : `${hops} ${hops === 1 ? 'hop' : 'hops'}${isShort ? '' : ' off'}`,
  label: (found: number, missed: number) =>
    `Messages, piled by the distance from their source to the blamed peer. The spy guessed correctly ${found} times and missed ${missed} times.`,
} as const

export const routeStrings = {
  name: 'routes',
  head: 'Lines show each node’s two most recent routes',
} as const

export const shareStrings = {
  name: 'shares',
  head: 'each phone holds one random share of every salary',
  down: 'offline',
  salary: 'salary',
  member: (member: number) => `to ${member + 1}`,
  partial: 'sum',
  sum: (sum: number) => `decoded total: ${sum}`,
  open: 'total: …',
  lost: 'no total',
  large: 'Shares are shown for up to 12 members',
  label: (members: number, sum: string) => `A table of the shares exchanged by ${members} members. ${sum}.`,
} as const
