import { mkdirSync, writeFileSync } from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'
import { labsIn } from '../../../stage/workspace.ts'
import type { Context } from '../../shared/context.ts'
import { WrongUse } from '../../shared/failure.ts'
import { workspaceRoot } from '../../shared/project.ts'
import { roomFiles, roomsFolder } from './saved-room.ts'
import { readRoom } from './read-room.ts'
import { roomPage } from './room-page.ts'
import { votesAsCsv } from './tally.ts'

export interface ReportRequest {
  /** The beginning of a room's date, such as 2026-12-21. Default: the last room. */
  readonly date?: string | undefined
  readonly names: boolean
  readonly out: string
}

/** `peerlab room report`: one page about a room, and its votes as CSV. */
export function reportRoom({ out }: Context, { date = '', names, out: folder }: ReportRequest): void {
  const files = roomFiles()
  const file = files.findLast((name) => name.startsWith(date))
  if (file === undefined) {
    throw new WrongUse(
      files.length === 0 ? 'No room is saved in this folder.' : `No room began on "${date}".`,
      files.length === 0
        ? 'Start the slides for a room with: npx peerlab start --share'
        : `Rooms began on ${[...new Set(files.map((name) => name.slice(0, 10)))].join(', ')}.`,
    )
  }
  out.line(`The report: ${writeReport(join(roomsFolder, file), resolve(folder), names)}`)
  for (const other of files.filter((name) => name !== file && name.startsWith(file.slice(0, 10))))
    out.line(`Another room began on that day: npx peerlab room report ${other.slice(0, 19)}`)
}

/** Returns the path of the page. The CSV file stands beside it. */
export function writeReport(file: string, folder: string, withNames = true): string {
  const room = readRoom(file, labsIn(workspaceRoot), withNames)
  const path = join(folder, reportName(file))
  mkdirSync(folder, { recursive: true })
  writeFileSync(`${path}.html`, roomPage(room))
  writeFileSync(`${path}.csv`, votesAsCsv(room))
  return `${path}.html`
}

/** Rooms that began in the same minute are numbered, so that one report doesn't replace another. */
function reportName(file: string): string {
  const minute = basename(file).slice(0, 16)
  const earlier = roomFiles(dirname(file)).filter((name) => name.startsWith(minute) && name < basename(file))
  return earlier.length === 0 ? `room-${minute}` : `room-${minute}-${earlier.length + 1}`
}
