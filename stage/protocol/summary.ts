import type { EntryName } from './entry-name.ts'

/** True if the summaries will offer the slides as a PDF. Set by the server. */
export const hasHandoutEntry: EntryName<boolean> = 'has handout'

/** A participant's personal summary of the session. */
export interface SessionSummary {
  /** The session's start date, such as 2026-12-21. */
  readonly date: string
  readonly branding?: Branding | undefined
  /** The participant's answers. `right` is empty unless a correct answer was revealed. */
  readonly votes: readonly {
    readonly title: string
    readonly text: string
    readonly own: string
    readonly right: string
  }[]
  /** The questions that this participant asked or upvoted, with the presenter's written answers. */
  readonly questions: readonly { readonly text: string; readonly answer: string; readonly isAnswered: boolean }[]
  /**
   * The labs that the audience worked on. Progress is anonymous, so this doesn't include the participant's own
   * progress.
   */
  readonly labs: readonly { readonly lab: string }[]
  readonly slides: readonly { readonly slide: number; readonly title: string }[]
  readonly chapters: readonly { readonly module: string; readonly title: string }[]
  readonly demos: readonly DemoLinks[]
  /** The URL of the published course, with a trailing slash, if the presenter named one. */
  readonly site?: string
  /** Omitted if the session offers no PDF of its slides. */
  readonly handout?: HandoutStatus
}

/** `later` lasts until the presenter has shown the last slide. */
export type HandoutStatus = 'later' | 'printing' | 'ready' | 'failed'

/** Returns the slides as a PDF without notes, once they're `ready`. */
export const handoutPath = '/slides.pdf'

/** What a plan puts at the top of the participants' summaries and the session report. */
export interface Branding {
  readonly title: string
  /** The presenter's name. */
  readonly name?: string | undefined
  /** A data URL, because both files outlive the server. */
  readonly logo?: string | undefined
}

/** A slide's demo. Each run's `link` starts with `peerlab:`, and its `label` is empty unless there are two runs. */
export interface DemoLinks {
  readonly title: string
  readonly runs: readonly { readonly label: string; readonly link: string }[]
}

/** The URL fragment that opens the phone page at the participant's summary. */
export const summaryFragment = '#summary'
