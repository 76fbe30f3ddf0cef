/** What windows and the server tell each other, as JSON over a WebSocket at this path. */
export const roomPath = '/room'

/** Something that holds for the whole room: its name, and plain data. Null: it does not hold any more. */
export type Entry = readonly [name: string, value: unknown]

/** What a window says. */
export interface Change {
  readonly entry: Entry
  /** It goes on with what this window began. Where another one has begun anew meanwhile, it does not count. */
  readonly goesOn?: boolean
}

/** What the server says. Without entries it says that it is still there. */
export interface News {
  readonly entries: readonly Entry[]
  /** The first news of a connection hold all that is known. */
  readonly welcome?: Welcome
  /** The name of what this window has changed. With an entry beside it, the change did not count, and this holds. */
  readonly answers?: string
}

export interface Welcome {
  /** This window may change what holds. */
  readonly leads: boolean
  /** This window has the key of an earlier leader. */
  readonly hasOldKey: boolean
  /** The id of the room. A new one means a new group: the window forgets what it knows, and begins at the first slide. */
  readonly room: string
}

/** The server says at least so often that it is there, in ms. */
export const beatMillis = 1000

/** The slide that the room is at, and how many clicks it has had. */
export interface Place {
  readonly slide: number
  readonly clicks: number
  /** Of the slide. */
  readonly title?: string
}

/** The names of what holds. */
export const placeEntry = 'place'
export const demoEntry = (slide: number): string => `demo ${slide}`
export const handsEntry = (prediction: string): string => `hands ${prediction}`
/** One stroke of the pen, as SVG. Each has a name of its own, so that a full slide costs no more than an empty one. */
export const strokeEntry = (slideAndNumber: string): string => `stroke ${slideAndNumber}`
/** Whether the address covers the slides. */
export const invitationEntry = 'invitation'
/** Whether all screens are black. */
export const blackEntry = 'black'
/** The server says it itself, as the ones below: something that changes with the lab's file. */
export const labEntry = (lab: string): string => `lab ${lab}`
/** The lab progress of the presenter's own workspace. */
export const progressEntry = '.progress'
/** Where others in the network find the slides, if they may. */
export const addressEntry = 'address'
/** Whether this server has the package, which others install from {@link installPath}. */
export const packageEntry = 'package'

/** When a lab or a break on a slide is over, in ms since 1970. */
export const agendaEntry = (slide: number): string => `agenda ${slide}`

/** What the room is asked: see {@link Question}. Said by a leader's window that shows it. */
export const questionEntry = 'question'
/** How many answers a question has. The server counts. */
export const answeredEntry = (question: string): string => `answered ${question}`
/** The answers themselves, once the leader shows them: see {@link Votes}. */
export const votesEntry = (question: string): string => `votes ${question}`
/** The same for the leader alone, as they come. */
export const privateVotesEntry = (question: string): string => `.votes ${question}`
/** Whether the answers of a question are shown. Where the leader has shown what is right, they are in any case. */
export const resultsEntry = (question: string): string => `results ${question}`
/** Whether all answers are shown as they come. */
export const liveResultsEntry = 'live results'
/** How long people can still answer: see {@link Countdown}. */
export const countdownEntry = 'countdown'
/** What the leader asks on the spur of the moment, over the slide: see {@link Question}. */
export const pollEntry = 'poll'
/** Whether all screens show who has the most right answers. */
export const winnersEntry = 'winners'
/** See {@link Turnout}. */
export const turnoutEntry = 'turnout'
/** Who takes part, the first phone first: see {@link Seat}. */
export const seatsEntry = 'seats'
/** Which demo the phones are nodes of: see {@link Cast}. The server says it when it has heard {@link storiesEntry}. */
export const castEntry = 'cast'

/** Whether phones may do nothing to the demo. */
export const lockedEntry = 'locked'

/** What people ask, the most wanted first: see {@link AudienceQuestion}. */
export const audienceQuestionsEntry = 'audience questions'
/** The id of the one that is on the projector, or null. A leader's window says it. */
export const shownQuestionEntry = 'shown question'

/** What the leader typed as an answer, by the question's id. */
export const answersEntry = 'answers'

/** Who has handed over a file of a lab: see {@link Volunteer}. */
export const volunteersEntry = 'volunteers'
/** Whose file slides run in the place of the leader's own: the volunteer's id, by lab. A leader's window says it. */
export const shownCodeEntry = 'shown code'

/** How far the game of a lab is: see {@link ArenaState}. The server says it. */
export const arenaEntry = (lab: string): string => `arena ${lab}`
/** The number of the file that all screens look at. A leader's window says it. */
export const arenaFileEntry = (lab: string): string => `arena file ${lab}`

/** What begins so is told to windows that lead, and to nobody else. */
export const isForLeaders = (name: string): boolean => name.startsWith('.')
/** What holds only while the window that said it is there. */
export const isOfWindow = (name: string): boolean =>
  name === 'cursor' || name === countdownEntry || name.startsWith('.stor')
/** Which run the phones are nodes of: see {@link Stories}. */
export const storiesEntry = '.stories'
/** What happens to one of its nodes: see {@link Moment}. */
export const storyEntry = (node: number): string => `.story ${node}`
/** What phones want to be done: see {@link Act}. */
export const actsEntry = '.acts'
/** How far the room is in each lab: see {@link RoomInLabs}. */
export const roomInLabsEntry = '.room in labs'
/** Names and questions that the leader has removed, as they were written: nobody gets to see them again. */
export const removedEntry = '.removed'

/** A question to the room. It is open while the room is at its slide and nobody has been told the answer. */
export interface Question {
  /** The same on every slide that speaks of it. */
  readonly id: string
  readonly slide: number
  /** Of the slide. */
  readonly title: string
  readonly text: string
  /** Without any, people type their answer: see {@link Question.typed}. */
  readonly options: readonly string[]
  readonly typed?: 'number' | 'text'
  /** The right option, 0 for the first, once the leader has shown it: from then on no vote changes. */
  readonly right?: number
}

/** For each option how many chose it, or what people typed: the number or the text of each. */
export type Votes = readonly number[] | readonly string[]

/** Said by a leader's window once a second, so that all screens agree. */
export interface Countdown {
  readonly question: string
  /** In seconds. At 0 nobody can answer any more. */
  readonly left: number
}

/** Who takes part with a phone. */
export interface Turnout {
  readonly phones: number
  /** How many questions were answered so far by showing what is right. */
  readonly asked: number
  /** Of those who gave themselves a name, the ones with the most right answers; the best first. */
  readonly best: readonly { readonly name: string; readonly right: number }[]
}

export interface AudienceQuestion {
  readonly id: number
  readonly text: string
  /** How many want to hear the answer. */
  readonly wanted: number
  /** It was on the projector, and is not any more. */
  readonly isAnswered: boolean
}

export interface Seat {
  readonly name: string
  /** Where it sits, from 1 on; 0 where nobody said it. */
  readonly row: number
  /** A page of this phone is open. Its number stays its own after it has left. */
  readonly isHere: boolean
}

export interface Cast {
  readonly slide: number
  /** Nodes of the run. */
  readonly size: number
  /** Another number for each run. */
  readonly version: number
}

/** What a run is for its nodes. It is said after their stories, whenever one of them has changed. */
export interface Stories extends Omit<Cast, 'version'> {
  /** What everybody may do to the own node, with its words. */
  readonly acts: { readonly [action: string]: string }
  /** A volunteer may do more. */
  readonly attacker?: { readonly phone: number; readonly acts: Stories['acts'] } | undefined
}

/** From `time` on, in virtual ms, a node is something else. */
export interface Moment {
  readonly time: number
  readonly label: string
  /** The theme's colour for it: `a` to `d`, `idle` or `dead`. */
  readonly tone: string
  /** From which node the message came that changed it. */
  readonly from?: number
  /** To which nodes it then sent something. */
  readonly to: readonly number[]
}

/** What a phone does in the run. */
export interface Act {
  /** Counts up. */
  readonly id: number
  readonly node: number
  readonly action: string
}

/** What a phone knows of itself: the answer to GET and POST at {@link ownPath}. */
export interface Participant {
  /** The first phone is 1. 0: this browser does not take part yet. */
  readonly number: number
  readonly name: string
  /** The option that it chose, or what it typed, by question. */
  readonly votes: { readonly [question: string]: number | string }
  /** How many of its answers were right. */
  readonly right: number
  readonly row: number
  /** The ids of its own questions. */
  readonly asks: readonly number[]
  /** The ids of the questions that it wants to be answered. */
  readonly wants: readonly number[]
  /** Its node in the demo that is shown. */
  readonly node?: { readonly number: number; readonly moments: readonly Moment[]; readonly acts: Stories['acts'] }
}

/** What a phone says of itself, as JSON by POST at {@link ownPath}. Whoever says something, if only `{}`, takes part. */
export interface Say {
  readonly name?: string
  readonly row?: number
  /** An option, or what was typed. */
  readonly vote?: { readonly question: string; readonly option: number | string }
  /** Something to do to the own node, out of {@link Stories.acts}. */
  readonly act?: string
  /** A question to the leader. */
  readonly ask?: string
  /** The id of an own question that nobody has to answer any more. */
  readonly takeBack?: number
  /** The id of a question whose answer it wants, or wants no more. */
  readonly want?: number
  /** Sent by `rehearse --room`, whose participants don't count toward a real session. */
  readonly isSimulated?: boolean
}

/** What a participant takes home. */
export interface OwnDay {
  /** Such as 2026-12-21. */
  readonly date: string
  /** The own answer, and the right one where there is one. */
  readonly votes: readonly { readonly text: string; readonly own: string; readonly right: string }[]
  /** Those that this phone wanted to be answered, with what the leader wrote. */
  readonly questions: readonly { readonly text: string; readonly answer: string }[]
  /** The labs that the audience worked on. Progress is anonymous, so we can't say how far this participant got. */
  readonly labs: readonly { readonly lab: string }[]
  readonly slides: readonly { readonly slide: number; readonly title: string }[]
}

export interface Volunteer {
  readonly id: number
  /** Empty where nobody gave one. */
  readonly name: string
  /** Counts the computers, from 1 on. */
  readonly number: number
  readonly labs: readonly string[]
}

export interface ArenaState {
  /** Counts the tables: with each, windows load {@link arenaPath} again. */
  readonly version: number
  readonly isPlaying: boolean
  /** How many computers take part. */
  readonly players: number
  /** Why the last game could not be played: the table is an older one. */
  readonly problem?: string
}

/** By lab, how many computers have checked it, and by task, on how many it passes. */
export interface RoomInLabs {
  readonly [lab: string]: {
    readonly computers: number
    readonly passed: { readonly [task: string]: number }
  }
}

/** What somebody's computer tells of a lab, as JSON by POST at {@link labWorkPath}. The answer is {@link LabWorkHeard}. */
export interface LabWork {
  /** Made up by the computer, and the same each time. */
  readonly from: string
  /** Labels {@link LabWork.files}. Without files it's ignored, because progress is anonymous. */
  readonly name?: string | undefined
  readonly lab: string
  /** The tasks that pass. */
  readonly passed?: readonly string[]
  /** To be shown on the projector: the lab's files by their names. */
  readonly files?: { readonly [name: string]: string }
  /** The files play in the leader's arena as well. */
  readonly plays?: boolean
}

export interface LabWorkHeard {
  /** See {@link Volunteer.number}. 0 if the request had no files. */
  readonly number: number
}

/** Answers GET too: 200 tells the practice site that it belongs to a room, 204 that it does not. */
export const labWorkPath = '/lab-work'
export const ownPath = '/phone/me'
/** Answers what somebody takes home: see {@link OwnDay}. */
export const dayPath = '/phone/day'
/** The page for phones, below the room's address. */
export const phonePath = '/phone/'

/** How far the labs of this computer are, for a page on it; below the site's own address. */
export const progressPath = 'lab-progress.json'
/** What a slide needs to run the file of a lab, below the site's own address. */
export const labCodePath = (lab: string): string => `lab-code/${lab}.json`
/** The last table of a lab's game, as JSON, below the site's own address. 204: there is none yet. */
export const arenaPath = (lab: string): string => `arena/${lab}.json`
/** Asked by POST: runs nodes on real connections, and answers with when each of them heard. For who leads. */
export const liveRunPath = '/live-run'
/** Asked by POST: puts the room away and begins a new one. For who leads. */
export const newRoomPath = '/new-room'
/** The speaker's notes of all slides, as HTML. For who leads. */
export const notesPath = 'notes.json'
/** The page that says how to install Peerlab from this server. */
export const installPath = '/install'
/** With a file's name behind it: the recorded run of a demo. */
export const recordedPath = '/recorded/'

/** The name of the meta element by which a page knows that this server shows it; its content is what is shown. */
export const stageTag = 'peerlab:stage'

/** Names the module of a scenario of the leader's own: its address is the content. */
export const scenarioTag = 'peerlab:scenario'
/** Where a server that shows such a scenario has its module, made anew of the file at each request. */
export const scenarioPath = '/scenario.js'
