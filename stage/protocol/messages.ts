import type { WorkspaceProgress } from '../labs/lab-progress.ts'
import type { EntryName } from './entry-name.ts'
import type { FailingTask, HelpRequest } from './lab-board.ts'
import type { Question } from './question-kinds.ts'
import type { BoardView, StageState } from './shared-views.ts'
import type { Submission, SubmissionOutcome, Submitted } from './submissions.ts'
import type { DemoLinks } from './summary.ts'
import type { Countdown, Hands, Votes } from './votes.ts'

export type { EntryName, Question }

/** The WebSocket endpoint over which browser windows and the server exchange JSON messages. A POST gets a 204. */
export const roomPath = '/room'

/** A named piece of shared session state. A null value deletes the entry. */
export type Entry = readonly [name: string, value: unknown]

/** A window's request to change an entry. */
export interface EntryChange {
  readonly entry: Entry
  /**
   * Marks a follow-up to this window's earlier change. The follow-up is rejected if another window has since changed
   * the entry.
   */
  readonly goesOn?: boolean
}

/** A message from the server. A message with no other content than an empty `entries` is a heartbeat. */
export interface ServerMessage {
  readonly entries: readonly Entry[]
  /** Present only in a connection's first message, whose `entries` is a full snapshot. */
  readonly welcome?: Welcome
  /**
   * Acknowledges this window's change to the named entry. If the change was rejected, `entries` has the current value.
   */
  readonly answers?: string
}

export interface Welcome {
  /** True if this window is a presenter, which allows it to change entries. */
  readonly leads: boolean
  /** True if this window has a presenter token that's no longer valid. */
  readonly hasOldKey: boolean
  /** The session ID. When it changes, the window discards its state and returns to the first slide. */
  readonly room: string
}

/** The server sends every window a heartbeat at this interval. */
export const heartbeatIntervalMs = 1000

/** The current slide and click step. */
export interface SlidePosition {
  readonly slide: number
  readonly clicks: number
  /** The slide's title. */
  readonly title?: string
}

/** Entry names. They appear on the wire and in saved sessions, so their values must not change. */
export const slidePositionEntry: EntryName<SlidePosition> = 'place'
export const demoEntry = (slide: number): EntryName<StageState> => `demo ${slide}`
export const dashboardEntry = (slide: number): EntryName<BoardView> => `dashboard ${slide}`
export const handsEntry = (prediction: string): EntryName<Hands> => `hands ${prediction}`
/** One pen stroke, as SVG. Each stroke is its own entry, so updates stay small however much has been drawn. */
export const strokeEntry = (slideAndNumber: string): EntryName<string> => `stroke ${slideAndNumber}`
/** True while the join URL is displayed over the slides. */
export const invitationEntry: EntryName<boolean> = 'invitation'
/** True while all screens are blacked out. */
export const blackoutEntry: EntryName<boolean> = 'black'
/** When a presenter view that's still open was opened, in ms since the epoch. */
export const presenterViewEntry: EntryName<number> = '.presenter view'
/** True while the presenter shows captions on every screen. */
export const captionsEntry: EntryName<boolean> = 'captions'
/** True while the projector is in dark mode. */
export const darkModeEntry: EntryName<boolean> = '.dark mode'
/** Increases when the presenter retries a failed run, which prompts every window to retry its own. */
export const retriesEntry: EntryName<number> = 'retries'
/** True while the presenter's drawn network covers the slide. */
export const drawingShownEntry: EntryName<boolean> = 'drawing shown'
/** Set by the server. The value changes whenever the lab's code does. */
export const labEntry = (lab: string): EntryName<string | number> => `lab ${lab}`
/** The lab progress of the presenter's own workspace. */
export const progressEntry: EntryName<WorkspaceProgress> = '.progress'
/** The URL where the audience can open the slides. Set only if the session is shared. */
export const addressEntry: EntryName<string> = 'address'
/** True if the offline package is available at {@link installPath}. */
export const packageEntry: EntryName<boolean> = 'package'

/** The end time of a slide's lab or break, in milliseconds since the epoch. */
export const agendaEntry = (slide: number): EntryName<number> => `agenda ${slide}`
/** The lab, break, or closing slide that the presenter showed last, for the phones. */
export const activityEntry: EntryName<Activity> = 'activity'

/** The lab that the presenter's latest lab slide introduced. */
export const currentLabEntry: EntryName<string> = 'current lab'

export interface Activity {
  readonly slide: number
  readonly title: string
  readonly lab?: string | undefined
  readonly links?: readonly { readonly path: string; readonly title: string; readonly text: string }[] | undefined
}

/** The current {@link Question}. Set by the presenter window that's showing it. */
export const questionEntry: EntryName<Question> = 'question'
/** The prediction that was resolved last, as a {@link Question} whose `slide` is the slide that answered it. */
export const outcomeEntry: EntryName<Question> = 'outcome'
/** The prediction that's waiting for its demo, as a {@link Question} that includes the answer. */
export const pendingPredictionEntry: EntryName<Question> = '.pending prediction'
/** The title of a module that the presenter has shown. */
export const chapterEntry = (module: string): EntryName<string> => `.chapter ${module}`
/** The `DemoLinks` of a demo that the presenter has shown. */
export const demoLinksEntry = (title: string): EntryName<DemoLinks> => `.links ${title}`
/** The number of responses to a question. Set by the server. */
export const answeredEntry = (question: string): EntryName<number> => `answered ${question}`
/** The phones' {@link Votes}, published once the presenter reveals them. They leave out the raised hands. */
export const votesEntry = (question: string): EntryName<Votes> => `votes ${question}`
/** A question's live {@link Votes}, visible only to the presenter. */
export const privateVotesEntry = (question: string): EntryName<Votes> => `.votes ${question}`
/** True if a question's results are visible. Revealing the correct answer always makes the results visible. */
export const resultsEntry = (question: string): EntryName<boolean> => `results ${question}`
/** True if the audience can see the results of every question as votes come in. */
export const liveResultsEntry: EntryName<boolean> = 'live results'
/** The {@link Countdown} for the current question. */
export const countdownEntry: EntryName<Countdown> = 'countdown'
/** An ad hoc {@link Question} that the presenter displays over the current slide. */
export const pollEntry: EntryName<Question> = 'poll'
/** True while all screens show the leaderboard. */
export const leaderboardEntry: EntryName<boolean> = 'winners'
/** See {@link Turnout}. */
export const turnoutEntry: EntryName<Turnout> = 'turnout'
/** Each participant's {@link Seat}, ordered by participant number. */
export const seatsEntry: EntryName<readonly Seat[]> = 'seats'
/** The {@link DemoAssignment} for phones. The server derives it from {@link phoneDemoEntry}. */
export const demoAssignmentEntry: EntryName<DemoAssignment> = 'cast'

/** The number of the slide whose demo the audience is invited to change. Without an invitation, phones only watch. */
export const invitedEntry: EntryName<number> = 'invited'
/** The participant who can forge messages in a slide's demo. */
export const attackerEntry: EntryName<{ readonly slide: number; readonly phone: number }> = 'attacker'
/** The start of the presenter's schedule, in milliseconds since the epoch. */
export const scheduleStartEntry: EntryName<number> = '.schedule start'

/** The list of {@link AudienceQuestion}s, with the most upvoted first. */
export const audienceQuestionsEntry: EntryName<readonly AudienceQuestion[]> = 'audience questions'
/** The ID of the audience question on the projector, or null. Set by a presenter window. */
export const shownQuestionEntry: EntryName<number> = 'shown question'

/** The presenter's written answers, keyed by audience question ID. */
export const answersEntry: EntryName<{ readonly [id: string]: string }> = 'answers'

/** A presenter window sets this to `{ id, isAnswered }` to mark an audience question as answered or to reopen it. */
export const markQuestionEntry: EntryName<Pick<AudienceQuestion, 'id' | 'isAnswered'>> = '.mark question'

/** Each {@link Volunteer} who has submitted lab code. */
export const volunteersEntry: EntryName<readonly Volunteer[]> = 'volunteers'
/** A volunteer's ID, or a new string each time that the presenter shares their own file. */
export type CodeChoice = number | `own ${string}`
/** The code that the slides run for each lab, instead of the default. Set by a presenter window. */
export const shownCodeEntry: EntryName<{ readonly [lab: string]: CodeChoice | undefined }> = 'shown code'
/** True if the slides have an audience, so that they run the presenter's lab file only on request. */
export const privateLabsEntry: EntryName<boolean> = 'private labs'

/** A lab's {@link ArenaState}. Set by the server. */
export const arenaEntry = (lab: string): EntryName<ArenaState> => `arena ${lab}`
/** The number of the arena submission that all screens show, or a negative page number. Set by a presenter window. */
export const arenaFileEntry = (lab: string): EntryName<number> => `arena file ${lab}`

/** Entries whose names start with a dot are sent only to presenter windows. */
export const isPresenterOnly = (name: string): boolean => name.startsWith('.')
/** Ephemeral entries are deleted when the window that set them disconnects. */
export const isEphemeral = (name: string): boolean =>
  ['cursor', presenterViewEntry, darkModeEntry].includes(name) || name.startsWith('.stor')
/** The {@link PhoneDemo} in which each phone is assigned a node. */
export const phoneDemoEntry: EntryName<PhoneDemo> = '.stories'
/** One node's timeline, as a list of {@link NodeEvent}s. */
export const nodeTimelineEntry = (node: number): EntryName<readonly NodeEvent[]> => `.story ${node}`
/** The most recent {@link NodeAction}s that phones have requested. */
export const nodeActionsEntry: EntryName<readonly NodeAction[]> = '.acts'
/** The exact text of every name and question that the presenter has removed. Matching text is hidden everywhere. */
export const removedEntry: EntryName<readonly string[]> = '.removed'

/** Participation statistics for the session. */
export interface Turnout {
  readonly phones: number
  /** The number of questions whose correct answer has been revealed. */
  readonly asked: number
  /** The named participants with the most correct answers, in descending order. */
  readonly best: readonly { readonly name: string; readonly right: number }[]
}

export interface AudienceQuestion {
  readonly id: number
  readonly text: string
  /** The number of upvotes, including the author's. */
  readonly wanted: number
  /** True once the presenter has dismissed the question from the projector, written an answer, or marked it. */
  readonly isAnswered: boolean
  /** The presenter's written answer. */
  readonly answer?: string
}

export interface Seat {
  readonly name: string
  /** The participant's seating row, starting at 1, or 0 if they didn't enter a row. */
  readonly row: number
  /** True while the participant has a page open. Participants keep their number after they disconnect. */
  readonly isHere: boolean
}

export interface DemoAssignment {
  readonly slide: number
  /** The number of nodes in the run. */
  readonly size: number
  /** True if the demo can show the participants' tags. Otherwise, the presenter can't invite them. */
  readonly showsTags?: boolean | undefined
  /** A version number that changes with every run of the demo. */
  readonly version: number
}

/**
 * Describes a demo run for phones. The presenter's window publishes it after the node timelines, whenever a timeline
 * changes.
 */
export interface PhoneDemo extends Omit<DemoAssignment, 'version'> {
  /** The actions that any participant can apply to their own node, mapped to their labels. */
  readonly acts: { readonly [action: string]: string }
  /** The volunteer who plays the attacker, and the extra actions that they can use. */
  readonly attacker?: { readonly phone: number; readonly acts: PhoneDemo['acts'] } | undefined
}

/** The action that only the volunteer attacker can use. The dot sets it apart from a scenario's own `forge`. */
export const forgeAction = '.forge'

/** A change in a node's state at `time`, in simulated milliseconds. */
export interface NodeEvent {
  readonly time: number
  readonly label: string
  /** The theme color for the state: `a` to `d`, `idle`, or `dead`. */
  readonly tone: string
  /** The sender of the message that caused the change. */
  readonly from?: number
  /** The nodes that this node sent messages to as a result. */
  readonly to: readonly number[]
}

/** An action that a participant applied to their node. */
export interface NodeAction {
  /** A sequence number that increases by one with each action. */
  readonly id: number
  readonly node: number
  readonly action: string
}

/** A participant's own state, returned by GET and POST requests to {@link participantPath}. */
export interface Participant {
  /** The participant's number, starting at 1, or 0 if this browser hasn't joined yet. */
  readonly number: number
  readonly name: string
  /** The chosen option or free-form answer, keyed by question ID. */
  readonly votes: { readonly [question: string]: number | string }
  /** The number of correct answers, out of `asked`. */
  readonly right: number
  readonly asked: number
  readonly row: number
  /** The IDs of the questions that this participant asked. */
  readonly asks: readonly number[]
  /** This participant's unanswered questions that are too far down for {@link audienceQuestionsEntry}. */
  readonly unlisted?: readonly AudienceQuestion[]
  /** The IDs of the questions that this participant asked or upvoted. */
  readonly wants: readonly number[]
  /** This participant's node in the current demo. */
  readonly node?: { readonly number: number; readonly moments: readonly NodeEvent[]; readonly acts: PhoneDemo['acts'] }
}

/** The JSON body of a POST to {@link participantPath}. Any valid body, even `{}`, joins the session. */
export interface ParticipantInput {
  readonly name?: string
  readonly row?: number
  /** `option` is either an option's index or a free-form answer. */
  readonly vote?: { readonly question: string; readonly option: number | string }
  /** An action to apply to the participant's node. Must be a key of {@link PhoneDemo.acts}. */
  readonly act?: string
  /** A question for the presenter. */
  readonly ask?: string
  /** The ID of one of the participant's own questions to withdraw. */
  readonly takeBack?: number
  /** The ID of a question to upvote. Sending the same ID again removes the upvote. */
  readonly want?: number
  /** Sent by `rehearse --audience`, whose participants don't count toward a real session. */
  readonly isSimulated?: boolean
}

export interface Volunteer {
  readonly id: number
  /** The volunteer's name. Empty if they didn't give one. */
  readonly name: string
  /** The volunteer's number, assigned in order of first submission and starting at 1. */
  readonly number: number
  readonly labs: readonly string[]
}

export interface ArenaState {
  /** Increases with each update to the standings, which prompts windows to fetch {@link arenaPath} again. */
  readonly version: number
  readonly isPlaying: boolean
  /** The number of participants' computers that have joined the arena. */
  readonly players: number
  /** The error message if the last run failed, in which case the standings are out of date. */
  readonly problem?: string
}

/** The JSON body of a POST to {@link labWorkPath}. The response is a {@link LabWorkReceipt}. */
export interface LabWork {
  /** A stable random ID that the client generates. */
  readonly from: string
  /** The name to show with {@link LabWork.files}. It's ignored if there are no files, because progress is anonymous. */
  readonly name?: string | undefined
  readonly lab: string
  /** The IDs of the passing tasks. */
  readonly passed?: readonly string[]
  /** The check's first failure, or null if it passed. Omitted before the first check, and in a heartbeat. */
  readonly failure?: FailingTask | null
  /** True if this computer sends heartbeats, which are reports without `passed`. */
  readonly isWatching?: boolean
  /** Null withdraws a request, or declines the presenter's offer. */
  readonly help?: HelpRequest | null
  /** The error behind `failure`. Sent only while this computer is in the help queue. */
  readonly error?: string
  /** Sent by `rehearse --audience`. A failure starts out this old, so that the presenter needn't wait for it. */
  readonly simulated?: { readonly headStartMs: number }
  /** Code for the presenter to run on the projector, keyed by path. */
  readonly files?: { readonly [name: string]: string }
  /** True to enter the files in the arena as well, which requires that they compile. */
  readonly plays?: boolean
  /** Code for a grade. It's separate from `files`, so that an older server can't mistake it for a volunteer's. */
  readonly submission?: Submission
}

export interface LabWorkReceipt extends SubmissionOutcome {
  /** See {@link Volunteer.number}. 0 if the request had no files. */
  readonly number: number
  /** The compile error, if the files have one. */
  readonly problem?: string | undefined
  /** This computer's place in the help queue, starting at 1. */
  readonly queuePosition?: number | undefined
  readonly isHelpOffered?: boolean | undefined
  /** True if the session has no result from this computer, as after the presenter starts a new one. */
  readonly needsResult?: boolean
  /** What this computer has submitted for the lab, or for the lab that a challenge belongs to. */
  readonly submitted?: Submitted | undefined
  /** Identifies the presenter's checks for the lab. */
  readonly checks?: string | undefined
}

export const labWorkPath = '/lab-work'
export const participantPath = '/phone/me'
/** Returns the participant's `SessionSummary`. */
export const summaryPath = '/phone/day'
/** The phone page, relative to the server's origin. */
export const phonePath = '/phone/'

/** Lab progress for pages opened on the server's own machine. Relative to the site root. */
export const progressPath = 'lab-progress.json'
/** The bundled code that a slide needs to run a lab. Relative to the site root. */
export const labCodePath = (lab: string): string => `lab-code/${lab}.json`
/** Makes {@link labCodePath} return the presenter's own file to the presenter, even if the slides don't run it. */
export const ownCodeQuery = '?own'
/** A lab's page on the practice site. Relative to the site root. */
export const practicePath = (lab: string): string => `practice/#${lab}`
/** The QR code for {@link practicePath}, in a shared session. */
export const labQrCodePath = (lab: string): string => `/lab-qr/${lab}.svg`
/** A lab's latest arena standings as JSON, or a 204 if there are none yet. Relative to the site root. */
export const arenaPath = (lab: string): string => `arena/${lab}.json`
/**
 * POST only, presenter only. Runs nodes over real connections and returns the time at which each node received the
 * message.
 */
export const liveRunPath = '/live-run'
/** POST only, presenter only. Archives the current session and starts a new one. */
export const newRoomPath = '/new-room'
/** The speaker notes for all slides, as HTML. Presenter only. */
export const notesPath = 'notes.json'
/** The page that explains how to install Peerlab from this server. */
export const installPath = '/install'
/** The prefix for recorded demo runs. The file name follows it. */
export const recordedPath = '/recorded/'

/** A meta tag that marks a page as served by this server. Its content is the module or workshop being presented. */
export const stageTag = 'peerlab:stage'

/** A meta tag whose content is the URL of the presenter's custom scenario module. */
export const scenarioTag = 'peerlab:scenario'
/** Serves the presenter's custom scenario, which is rebuilt from its source file on every request. */
export const scenarioPath = '/scenario.js'
