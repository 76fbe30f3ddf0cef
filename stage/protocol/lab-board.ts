/** What the server tells the projector and the presenter during a lab, and what the presenter can ask of it. */
import type { FailureDiagram } from '@peerlab/engine/judging'
import type { EntryName } from './entry-name.ts'

/** A lab's anonymous progress, for every screen. It's unset until someone opens the lab. */
export const labTrackEntry = (lab: string): EntryName<LabTrack> => `track ${lab}`
/** What covers the slide on every screen. */
export const spotlightEntry: EntryName<Spotlight> = 'spotlight'
/** One board for each lab that someone has opened. */
export const labBoardsEntry: EntryName<readonly LabBoard[]> = '.lab boards'
/** The requests from every lab, oldest first. */
export const helpQueueEntry: EntryName<readonly QueuedRequest[]> = '.help queue'

/** True once the presenter has chosen whose code the slides run, which stops them from choosing a volunteer's. */
export const codeChosenEntry = (lab: string): EntryName<boolean> => `code chosen ${lab}`
/** True if the presenter's own lab file is no longer the starter. Set by the server. */
export const labEditedEntry = (lab: string): EntryName<boolean> => `edited ${lab}`

/** POST only, presenter only. Takes a {@link BoardCommand}. */
export const labBoardPath = '/lab-board'

/** Stands in for a rule ID if the code doesn't compile or load. */
export const compileRule = 'code/compile'
/** Stands in for a rule ID if the code never returned. */
export const timeoutRule = 'code/timeout'
/** Stands in for a rule ID if the participant's browser couldn't compile or check any code. */
export const checkerRule = 'code/checker'
/** Stands in for a rule ID if someone asks for help while no check fails. */
export const helpRule = 'code/help'

/** Whether the code got as far as a run, so that the room can discuss the failure. */
export const hasRun = (rule: string | undefined): boolean =>
  rule !== compileRule && rule !== checkerRule && rule !== helpRule

/** In characters. */
export const helpLimits = { name: 24, seat: 40, question: 200, error: 200 } as const
export const maxPromptChars = 140
/** The number of lines of a volunteer's code that fit on the projector. */
export const excerptLines = 11

export interface FailingTask {
  readonly task: string
  /** Omitted for a check that doesn't name its rules. */
  readonly rule?: string | undefined
}

/** Needs a name or a seat. The other fields may be empty. */
export interface HelpRequest {
  readonly name: string
  readonly seat: string
  readonly question: string
  /** The error on the participant's screen. */
  readonly error: string
}

export interface LabTrack {
  readonly tasksPassed: number
  /** The core tasks' IDs, and then one stop for everyone who has passed them all. */
  readonly stops: readonly string[]
  /** The number of people at each stop. Omitted if there are so few that a dot would identify someone. */
  readonly dots?: readonly number[] | undefined
}

export type PersonState = 'stuck' | 'moving' | 'offline'

export interface LabBoard {
  readonly lab: string
  readonly stops: readonly (Readonly<Record<PersonState, number>> & { readonly name: string })[]
  /** Largest first. */
  readonly groups: readonly StuckGroup[]
  readonly sentCode: readonly SentCode[]
  /** The number of participants who have submitted the lab. */
  readonly submitted: number
  /** The number of online computers that haven't. After a restart, one counts until its next report. */
  readonly unsubmitted: number
}

/** The people who are stuck on one rule. Their bugs may differ. */
export interface StuckGroup extends RuleCard {
  /** Ordered from the shortest time to the longest. */
  readonly people: readonly StuckPerson[]
}

export interface RuleCard {
  /** The rule's ID, or a key for the task if the rule is unknown. */
  readonly id: string
  readonly hasRule: boolean
  readonly label: string
  /** Such as `Task 3, once`. Empty if these people have passed every task. */
  readonly tasks: string
  /** What the rule or its task requires. */
  readonly requirement: string
  readonly question: string
  /** A run of a known-wrong solution that breaks the rule. */
  readonly diagram?: FailureDiagram | undefined
  /** True while the server is still looking for such a run. */
  readonly isSearching: boolean
}

export interface StuckPerson {
  readonly id: string
  readonly minutes: number
  /** Known only while this person is asking for help. */
  readonly name?: string | undefined
  /** Omitted if this person has already asked, or if their computer can't show an offer. */
  readonly offer?: 'possible' | 'sent' | undefined
}

export interface QueuedRequest extends HelpRequest {
  /** See {@link StuckPerson.id}. */
  readonly id: string
  readonly lab: string
  readonly state: PersonState
  /** The task that they're on, such as `Task 3, once`. Empty if they've passed them all. */
  readonly task: string
  /** The label of the rule that fails now, or an empty string. */
  readonly label: string
  /** The task that was failing when they asked, if it passes now. */
  readonly passedTask?: string | undefined
  readonly minutes: number
}

export interface SentCode {
  /** Changes with the code, so that the projector can only show the version that the presenter previewed. */
  readonly id: string
  readonly number: number
  readonly name: string
  /** Omitted until the server has checked the code. */
  readonly score?: CodeScore | undefined
}

/** How far a volunteer's code gets. The check stops at the first task that fails. */
export interface CodeScore {
  /** The number of tasks before that one. */
  readonly passedInOrder: number
  readonly taskCount: number
  /** True if the code throws, hangs, or doesn't load in a core task. */
  readonly isBroken: boolean
}

export interface CodePreview {
  /** The main file comes first. */
  readonly files: readonly { readonly path: string; readonly lines: readonly string[] }[]
  /** The line that caused the failure, or else where the failing task's code begins. Lines count from 1. */
  readonly place: { readonly file: string; readonly line: number; readonly isFault: boolean }
  /** Omitted if the code passes every task. */
  readonly diagram?: FailureDiagram | undefined
  readonly score: CodeScore
}

/** The lines of a {@link CodePreview} that are on the projector. */
export interface CodeExcerpt extends Pick<CodePreview, 'diagram'> {
  readonly file: string
  readonly lines: readonly string[]
  /** The line number of `lines[0]`. */
  readonly firstLine: number
  readonly markedLine?: number | undefined
}

export type Spotlight = { readonly lab: string } & (
  | { readonly kind: 'progress' }
  | { readonly kind: 'code'; readonly id: string; readonly code: CodeExcerpt }
  | {
      readonly kind: 'rule'
      readonly card: RuleCard
      /** Omitted for a group so small that a count would single people out. */
      readonly count?: { readonly people: number; readonly fixed: number } | undefined
    }
)

/** Only `preview-code` has a response, which is a {@link CodePreview}. */
export type BoardCommand =
  | { readonly action: 'show-rule'; readonly lab: string; readonly id: string; readonly question: string }
  | { readonly action: 'show-code'; readonly id: string; readonly file: string; readonly firstLine: number }
  | { readonly action: 'show-progress'; readonly lab: string }
  | { readonly action: 'show-slide' }
  | { readonly action: 'preview-code' | 'dismiss-code' | 'mark-helped'; readonly id: string }
  | { readonly action: 'offer-help'; readonly ids: readonly string[] }
