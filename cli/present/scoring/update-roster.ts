/** Gives each person one row of the roster, while keeping whatever the presenter has changed in it since the last run. */
import { fullLine } from '../../../shared/safe-text.ts'
import { meansNew, normalizeId } from '../../class/roster/identity.ts'
import { nameWords } from '../../class/roster/name-keys.ts'
import { displayName } from '../../class/roster/student.ts'
import { UsageError } from '../../shared/failure.ts'
import { isSameId, isSameName, isSamePerson, type Participant } from './participants.ts'
import { createRow, type Row } from './roster-file.ts'
import type { Placement, RosterState } from './workshop-results.ts'

export interface UpdatedRoster extends RosterState {
  readonly rows: readonly Row[]
  /** It lacks the participants whose rows the presenter has deleted. */
  readonly rowOf: ReadonlyMap<Participant, Row>
}

interface LastRun extends RosterState {
  /** The IDs that the class has, or has had. */
  readonly gradedIds: readonly string[]
  /** The IDs of the rows that have a manual grade. */
  readonly gradedByHand: readonly string[]
}

export function updateRoster(
  saved: readonly Row[],
  participants: readonly Participant[],
  last: LastRun,
): UpdatedRoster {
  return new RosterUpdate(saved, participants, last).run()
}

class RosterUpdate {
  #rows: Row[]
  readonly #participants: readonly Participant[]
  readonly #last: LastRun
  /** The IDs that the class knows the rows by. */
  readonly #savedIds: ReadonlyMap<Row, string>
  readonly #rowOf = new Map<Participant, Row>()
  readonly #numbers = new Map<Participant, number>()
  readonly #mergedRows = new Map<Participant, string | undefined>()
  /** The participants whose rows already reflect their latest name and ID. */
  readonly #settled = new Set<Participant>()
  /** Each row that a participant has left, and the one that they went to. */
  readonly #successors = new Map<Row, Row>()

  constructor(saved: readonly Row[], participants: readonly Participant[], last: LastRun) {
    this.#rows = saved.map((row) => ({ ...row }))
    this.#participants = participants
    this.#last = last
    this.#savedIds = new Map(this.#rows.map((row) => [row, row.id]))
  }

  run(): UpdatedRoster {
    for (const row of this.#rows) this.#checkRename(row)
    let count = Math.max(0, ...Object.values(this.#last.placements).map(({ number }) => number))
    for (const each of this.#participants) {
      const placement = this.#placementOf(each)
      this.#numbers.set(each, placement?.number ?? ++count)
      if (placement !== undefined) this.#follow(each, placement)
    }
    for (const each of this.#participants) {
      const isRemoved = this.#placementOf(each) !== undefined && !this.#rowOf.has(each)
      if (!isRemoved && !this.#settled.has(each)) this.#place(each)
    }
    this.#removeEmptiedRows()
    for (const row of this.#rows) this.#grantId(row)

    const placements = { ...this.#last.placements }
    for (const [each, row] of this.#rowOf) {
      const { key, name, id } = each
      placements[key] = {
        row: row.id,
        mergedRow: this.#mergedRows.get(each),
        number: this.#numbers.get(each)!,
        name,
        id,
      }
    }
    const appliedRenames = this.#rows.filter(({ formerly }) => formerly !== '').map(renameKey)
    return { rows: this.#rows, rowOf: this.#rowOf, placements, appliedRenames }
  }

  #placementOf({ key }: Participant): Placement | undefined {
    return this.#last.placements[key]
  }

  #membersOf(row: Row): Participant[] {
    return this.#participants.filter((each) => this.#rowOf.get(each) === row)
  }

  /** Finds a participant's row of the last run, which the presenter may have merged into another, or given a new ID. */
  #follow(participant: Participant, { row: id, mergedRow, name, id: givenId }: Placement): void {
    const restored = this.#rows.find((row) => row.id === mergedRow && this.#isUnused(row))
    const same = this.#rows.find((row) => row.id === id) ?? this.#rows.find((row) => isSameId(row.id, id))
    const renamed = this.#rows.find((row) => this.#isNewRename(row) && isSameId(row.formerly, id))
    const row =
      restored ?? renamed ?? same ?? this.#rows.find((each) => this.#isUnused(each) && isSameName(each.name, name))
    if (row === undefined) return
    // Spreadsheets drop leading zeros.
    if (row === same && /^0\d+$/.test(id)) row.id = id
    if (row === renamed && same !== undefined && same !== row) this.#successors.set(same, row)
    if (![restored, renamed, same].includes(row)) row.formerly = id
    if (row !== restored) this.#mergedRows.set(participant, row === renamed && !this.#isUnused(row) ? id : mergedRow)
    this.#rowOf.set(participant, row)
    if (participant.name === name && participant.id === givenId) this.#settled.add(participant)
  }

  #isNewRename(row: Row): boolean {
    return row.formerly !== '' && !meansNew(row.formerly) && !this.#last.appliedRenames.includes(renameKey(row))
  }

  #checkRename(row: Row): void {
    const known = [...this.#last.gradedIds, ...Object.values(this.#last.placements).map((each) => each.row)]
    if (!this.#isNewRename(row) || known.some((id) => isSameId(row.formerly, id))) return
    throw new UsageError(
      fullLine(
        `In the roster, ${displayName(row)} has "${row.formerly}" under "formerly", but nobody has had that ID.`,
      ),
      'Copy it from the "id" column, or clear the cell.',
    )
  }

  #isUnused({ id }: Row): boolean {
    return Object.values(this.#last.placements).every(({ row }) => !isSameId(row, id))
  }

  /** Places a participant who is new, or who has corrected their name or ID. */
  #place(participant: Participant): void {
    const before = this.#rowOf.get(participant)
    const sharers = before === undefined ? [] : this.#membersOf(before).filter((each) => each !== participant)
    const asPlaced = (each: Participant): Participant => ({ ...each, ...this.#placementOf(each) })
    const isMergedByHand = sharers.some((each) => !isSamePerson(asPlaced(each), asPlaced(participant)))
    const existing = isMergedByHand ? before : this.#findRow(participant)
    const row = existing ?? (before !== undefined && sharers.length === 0 ? before : createRow())
    if (existing === undefined)
      this.#describe(row, participant, row === before ? this.#placementOf(participant) : undefined)
    else if (this.#isGenerated(row)) row.claimedId ||= isMergedByHand ? '' : participant.id
    if (!this.#rows.includes(row)) this.#rows.push(row)
    if (before !== undefined && before !== row) this.#successors.set(before, row)
    this.#rowOf.set(participant, row)
    this.#settled.add(participant)
  }

  /** Finds the row of the same person on another computer, or one that the presenter has added for them. */
  #findRow(participant: Participant): Row | undefined {
    const twin = this.#settled.values().find((each) => isSamePerson(each, participant))
    if (twin !== undefined) return this.#rowOf.get(twin)
    const isTheirs = (row: Row): boolean => isSameId(participant.id, row.id) && isSameName(participant.name, row.name)
    return this.#rows.find((row) => isTheirs(row) && this.#membersOf(row).every((each) => this.#settled.has(each)))
  }

  /** Writes a participant's name and ID into their row. The ID is only a claim until {@link #grantId} has checked it. */
  #describe(row: Row, participant: Participant, last: Placement | undefined): void {
    const isNewId = participant.id !== last?.id
    if (last === undefined || row.name === last.name) row.name = participant.name
    if (isNewId) row.claimedId = participant.id
    if (isNewId || this.#isGenerated(row)) row.id = this.#generateId(row.name, this.#numbers.get(participant)!)
    row.formerly = this.#savedIds.get(row) ?? ''
  }

  /** Returns an ID such as `ada-lovelace-3`, which is safe in a command. */
  #generateId(name: string, number: number): string {
    const slug = Array.from(nameWords(name).join('-')).slice(0, 40).join('') || 'participant'
    const id = `${slug}-${number}`
    const isTaken = this.#rows.some((row) => row.id === id && !this.#isGenerated(row))
    return isTaken ? `${slug}-0-${number}` : id
  }

  #isGenerated(row: Row): boolean {
    return this.#membersOf(row).some((each) => row.id !== each.id && row.id.endsWith(`-${this.#numbers.get(each)}`))
  }

  /**
   * The class moves the manual grades of a row that's gone to the one that names it in `formerly`. Only the presenter
   * may move them into an existing row, or claiming an ID could lower its owner's grade. The class tells them how.
   */
  #removeEmptiedRows(): void {
    for (const [row, successor] of this.#successors) {
      if (this.#membersOf(row).length > 0) continue
      this.#rows = this.#rows.filter((each) => each !== row)
      const id = this.#savedIds.get(row)!
      if (!this.#savedIds.has(successor) || !this.#last.gradedByHand.includes(id)) successor.formerly = id
    }
  }

  #grantId(row: Row): void {
    const isFree = !this.#rows.some(({ id }) => isSameId(row.claimedId, id))
    if (row.claimedId === '' || !isFree || !this.#isGenerated(row)) return
    if (row.id === this.#savedIds.get(row)) row.formerly = row.id
    row.id = row.claimedId
    row.claimedId = ''
  }
}

const renameKey = ({ id, formerly }: Row): string => JSON.stringify([id, formerly].map(normalizeId))
