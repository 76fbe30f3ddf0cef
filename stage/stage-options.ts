import type { PreviewCode } from './board/code-inbox.ts'
import type { FindExample } from './board/rule-cards.ts'
import type { ArenaRunner } from './labs/session-arena.ts'
import type { BundleFile, LabCode } from '../compiler/labs/lab-code.ts'
import type { OfferedLabs } from './labs/offered-labs.ts'
import type { BuildUpload } from './labs/session-labs.ts'
import type { LoadNetwork } from './session/session-network.ts'
import type { LabFiles } from './protocol/lab-files.ts'
import type { LabWorkspace } from './protocol/lab-workspace.ts'
import type { PresentationPage } from './protocol/presentation.ts'
import type { MakeRecording } from './http/recorded.ts'
import type { Exchange } from './http/router.ts'
import type { SharingOptions } from './http/sharing.ts'
import type { Handout } from './session/handout.ts'
import type { ScoreSubmission } from './submissions/session-submissions.ts'
import type { SubmissionLog } from './submissions/submission-log.ts'
import { Store } from './session/store.ts'

/** The separately built parts of the site. Each has an option that resolves to its directory. */
export type App = 'decks' | 'phone' | 'practice' | 'embed' | 'read' | 'stills'

/** The options that change when the presenter opens other slides. */
export type Presented = Pick<StageOptions, 'shows' | 'page' | 'store' | 'submissions' | 'handout'>

export interface StageOptions {
  /** Resolves to the directory of the built decks. Called on the first request for them. */
  readonly decks: () => Promise<string>
  /** Resolves to the directory of the built practice site. Called on the first request for it. */
  readonly practice: () => Promise<string>
  /** Resolves to the directory of the built embeddable demos. Called on the first request for them. */
  readonly embed: () => Promise<string>
  /** Resolves to the directory of the built book. Called on the first request for it. */
  readonly read: () => Promise<string>
  /** Resolves to the directory of the stills, for a book that was built without them. */
  readonly stills?: () => Promise<string>
  /** Resolves to the directory of the built phone page. Called on the first request for it. */
  readonly phone: () => Promise<string>
  /** May answer a request for an app that isn't built yet, instead of letting it wait. Resolves to true if it did. */
  readonly answerWhileBuilding?: (app: App, exchange: Exchange) => Promise<boolean>
  /** Bundles a lab's starter code. Resolves to undefined if there's no such lab. */
  readonly starterCode?: (lab: string) => Promise<LabCode | undefined>
  /** Records a demo's run if the built site doesn't already include a recording. */
  readonly record: MakeRecording
  /** Runs nodes over real connections. Concurrent requests share one run. */
  readonly runLive: () => Promise<unknown>
  /** Bundles the lab files in the workspace. */
  readonly bundleFile: BundleFile
  readonly buildUpload: BuildUpload
  /** Draws a broken rule for the lab board. If it's omitted, rules have no diagrams. */
  readonly findExample?: FindExample
  /** Checks the code that volunteers send to the lab board. */
  readonly previewCode?: PreviewCode
  /** Scores the code that participants submit for a grade. If it's omitted, that code is only stored. */
  readonly scoreSubmission?: ScoreSubmission
  /** Runs lab arenas. If it's omitted, no lab has an arena. */
  readonly arena?: ArenaRunner | undefined
  /** Hosts the network that `peerlab node --session` joins. If it's omitted, nodes can't join. */
  readonly network?: LoadNetwork
  readonly labs: OfferedLabs
  /** Resolves to undefined if the presenter's labs can't be handed out. */
  readonly labFiles?: (() => Promise<LabFiles | undefined>) | undefined
  /** The directory that contains the presenter's own work on the labs, and the progress file. */
  readonly workspace: string
  /** Lets the local user's practice page edit the labs. If it's omitted, their code stays in the browser. */
  readonly labWorkspace?: LabWorkspace | undefined
  readonly port: number
  /** The ID of the module or workshop to present (default: the whole course). */
  readonly shows?: string | undefined
  readonly page?: PresentationPage | undefined
  /** The PDF that participants' summaries offer. */
  readonly handout?: Handout | undefined
  /** Loads each plan that the presenter can switch to, by ID. If it's set, the presenter gets the start page. */
  readonly offeredPlans?: ReadonlyMap<string, () => Presented> | undefined
  /** The offered plan to begin with, because it was being presented when the server last stopped. */
  readonly resumedPlan?: string | undefined
  /**
   * The decks' Markdown entry file. We send its path only to local clients, which use the path to identify this server.
   */
  readonly entry: string
  /** Builds a custom scenario module for the playground. Rejects if the scenario file has an error. */
  readonly scenario?: (() => Promise<string>) | undefined
  /** If set, other devices on the network can join. */
  readonly shared?: SharingOptions | undefined
  /** The URL of the published course, with a trailing slash. The last slide, PDFs, and summaries link to it. */
  readonly siteUrl?: string | undefined
  /** Called for the first request that comes through a proxy or tunnel, unless the server has a public URL. */
  readonly onUnexpectedProxy?: () => void
  /** The path of the offline package that participants can install. The file doesn't have to exist. */
  readonly packed?: string | undefined
  /**
   * Opens the store that persists the session across restarts (default: in memory).
   * @param isNew true if the presenter asked for a new session; otherwise the previous session may be resumed
   */
  readonly store?: (isNew: boolean) => Store
  /** Opens the workshop's submissions, which outlast a change of slides. Without them, a session accepts none. */
  readonly submissions?: (session: Store, isNew: boolean) => SubmissionLog | undefined
}
