import type { Context } from '../shared/context.ts'
import { csvRows } from '../shared/csv-cells.ts'
import { studentSeeds } from './assigned-seeds.ts'
import { checkEncoding } from './parse-options.ts'
import { readRoster } from './roster/read-roster.ts'
import type { RosterOptions } from './roster/roster.ts'

export type SeedsRequest = Pick<RosterOptions, 'columns' | 'encoding'>

/** Implements `peerlab class seeds`. */
export function listSeeds({ out }: Context, roster: string, request: SeedsRequest): void {
  checkEncoding(request.encoding)
  const { students } = readRoster(roster, request)
  const rows = students.map((student) => [
    student.id,
    student.name,
    student.email,
    studentSeeds(student).join(' ') || 'any',
  ])
  out.write(csvRows([['id', 'name', 'email', 'seed'], ...rows]))
}
