import { computed } from 'vue'
import { codeChosenEntry, labBoardsEntry, type CodeScore } from '../../../stage/protocol/lab-board.ts'
import {
  labEntry,
  privateLabsEntry,
  shownCodeEntry,
  volunteersEntry,
  type CodeChoice,
  type Volunteer,
} from '../../../stage/protocol/messages.ts'
import { strings as boardStrings } from '../../labs/board/strings.ts'
import { strings } from '../../room/strings.ts'
import { room } from '../../room/room-state.ts'

/** An option of "Code to run". */
export interface CodeOption {
  readonly id: string
  readonly label: string
  readonly isCurrent: boolean
  readonly choose: () => void
}

/** Says whose code runs. */
export interface CodeCredit {
  readonly label: string
  readonly intro: string
}

/** Returns the labs for which the audience can download the presenter's own file. */
export function sharedLabs(): string[] {
  const choices = room.get(shownCodeEntry) ?? {}
  return Object.keys(choices).filter((lab) => typeof choices[lab] === 'string')
}

export function stopSharing(): void {
  const choices = Object.entries(room.get(shownCodeEntry) ?? {})
  room.save(shownCodeEntry, Object.fromEntries(choices.filter(([, choice]) => typeof choice !== 'string')))
}

/** Tracks the participants who have submitted code for a lab, and whose code the slides are running. */
export function useVolunteers(lab: () => string | undefined) {
  const shownCode = computed(() => room.get(shownCodeEntry) ?? {})
  const volunteers = computed(() => (room.get(volunteersEntry) ?? []).filter(({ labs }) => labs.includes(lab() ?? '')))
  const shown = computed(() => volunteers.value.find(({ id }) => id === shownCode.value[lab()!]))
  const nameOf = ({ name, number }: Volunteer): string => boardStrings.code.sender(name, number)
  const select = (id: CodeChoice | undefined): void => room.save(shownCodeEntry, { ...shownCode.value, [lab()!]: id })
  const isPrivate = computed(() => room.get(privateLabsEntry) === true)
  const isOwnShared = computed(() => sharedLabs().includes(lab()!))
  const author = computed(() => (isOwnShared.value ? strings.volunteers.presenter : shown.value && nameOf(shown.value)))
  const runsStarter = computed(() => isPrivate.value && author.value === undefined)

  /** Only the presenter's windows know the scores. */
  function scoreOf({ number }: Volunteer): CodeScore | undefined {
    const board = room.get(labBoardsEntry)?.find((each) => each.lab === lab())
    return board?.sentCode.find((code) => code.number === number)?.score
  }

  function option(id: string, label: string, isCurrent: boolean, choice: () => CodeChoice | undefined): CodeOption {
    const choose = (): void => {
      room.save(codeChosenEntry(lab()!), true)
      select(choice())
    }
    return { id, label, isCurrent, choose }
  }

  const options = computed((): readonly CodeOption[] => {
    const { own, course, share, shared, shareAgain } = strings.volunteers
    const canShare = isPrivate.value && room.get(labEntry(lab()!)) !== undefined
    return [
      option('', isPrivate.value ? course : own, author.value === undefined, () => undefined),
      isOwnShared.value && option('shared', shared, true, () => shownCode.value[lab()!]),
      canShare && option('share', isOwnShared.value ? shareAgain : share, false, () => `own ${Math.random()}`),
      ...volunteers.value.map((each) =>
        option(
          String(each.id),
          boardStrings.code.choice(nameOf(each), scoreOf(each)),
          each === shown.value,
          () => each.id,
        ),
      ),
    ].filter((each) => each !== false)
  })

  return {
    volunteers,
    /** The volunteer whose code the slides are running, if any. */
    shown,
    runsStarter,
    /** Undefined if the slides are running the file on disk. */
    credit: computed((): CodeCredit | undefined => {
      if (author.value !== undefined) return strings.volunteers.credit(author.value)
      return runsStarter.value ? strings.volunteers.starter : undefined
    }),
    options,
    scoreOf,
    isChosen: computed(() => room.get(codeChosenEntry(lab() ?? '')) === true),
    /** Runs a volunteer's code until the presenter chooses other code. */
    select: (id: number | undefined): void => select(id),
  }
}
