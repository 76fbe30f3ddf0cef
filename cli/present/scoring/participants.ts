/** Decides which submitters are one person, and which of them only the presenter can tell apart. */
import { isInferred } from '../../../stage/submissions/log-records.ts'
import type { Submitter } from '../../../stage/submissions/submission-log.ts'
import { cleanCell } from '../../class/roster/cells.ts'
import { normalizeId, sortedName } from '../../class/roster/identity.ts'
import type { Workshop } from '../room/workshops.ts'
import type { Row } from './roster-file.ts'

export interface Participant extends Submitter {
  /** Unique among all workshops. */
  readonly key: string
  readonly workshop: string
}

/** Their names and IDs are as a roster would read them. */
export function listParticipants(workshops: readonly Workshop[]): Participant[] {
  return workshops.flatMap(({ id: workshop, log }) =>
    (log?.submitters ?? []).map((each) => {
      const key = `${workshop} ${each.computer} ${each.person}`
      return { ...each, name: cleanCell(each.name), id: cleanCell(each.id), key, workshop }
    }),
  )
}

export const isSameId = (a: string, b: string): boolean => a !== '' && normalizeId(a) === normalizeId(b)

/** Ignores case, accents, and the order of the words. */
export const isSameName = (a: string, b: string): boolean => sortedName(a) === sortedName(b)

/** Without an ID, the computer decides. Within one workshop, the server has already asked who is who on it. */
export function isSamePerson(a: Participant, b: Participant): boolean {
  const isLinked = a.id && b.id ? isSameId(a.id, b.id) : a.computer === b.computer && a.workshop !== b.workshop
  return isLinked && isSameName(a.name, b.name)
}

/** Returns the groups of rows that have the same ID. The row that has it as its own comes first. */
export function findSharedIds(rows: readonly Row[]): Row[][] {
  const claims = rows.toSorted((a, b) => Number(a.claimedId !== '') - Number(b.claimedId !== ''))
  return [...Map.groupBy(claims, ({ id, claimedId }) => normalizeId(claimedId || id)).values()].filter(
    ({ length }) => length > 1,
  )
}

/** Returns the groups of rows that lack the IDs to tell them apart, and have one name, or in format 1, one computer. */
export function findLookalikes(rowOf: ReadonlyMap<Participant, Row>): Row[][] {
  const all = [...rowOf.keys()]
  const neverAsked = all.filter(({ person }) => isInferred(person))
  const groups = [
    ...Map.groupBy(all, ({ name }) => sortedName(name)).values(),
    ...Map.groupBy(neverAsked, ({ computer }) => computer).values(),
  ]
  const rows = groups
    .filter((group) => group.some(({ id }) => id === ''))
    .map((group) => [...new Set(group.map((each) => rowOf.get(each)!))])
  return [...new Map(rows.map((each) => [each.map(({ id }) => id).join(), each])).values()].filter(
    ({ length }) => length > 1,
  )
}
