/** A workshop plan in the form that the slides use. The CLI builds it from a YAML file, such as those in `plans/`. */

export interface Workshop {
  /** True if any of the slides is captioned. */
  readonly hasCaptions?: true
  readonly title: string
  /** The presenter's name. */
  readonly name?: string | undefined
  /** The logo's URL, relative to the slides. */
  readonly logo?: string | undefined
  /** The time of day when the workshop starts, in minutes after midnight. */
  readonly starts?: number | undefined
  readonly agenda: readonly Step[]
  /** For the slides that every workshop gets, such as `cover`, by slide id. */
  readonly overrides?: { readonly [id: string]: SlideOverrides }
}

export type Step = ModuleStep | OwnSlidesStep | LabStep | BreakStep

export interface ModuleStep {
  readonly module: string
  /** A label for the agenda, instead of the module's title. */
  readonly title?: string | undefined
  /** The ids of the module's slides to show, in order. */
  readonly slideIds: readonly string[]
  /** A step that repeats a slide starts the module's next round, whose votes start fresh. Undefined in round 1. */
  readonly round?: number | undefined
  /** By slide id. */
  readonly changes?: { readonly [id: string]: SlideChanges }
  /** By slide id. */
  readonly overrides?: { readonly [id: string]: SlideOverrides }
}

/** The values that a plan sets for a slide, in place of its deck's. */
export interface SlideOverrides {
  /** The plain text of `titleHtml`. */
  readonly title?: string
  readonly titleHtml?: string
  /** An empty string removes the slide's subtitle. */
  readonly subtitleHtml?: string
  readonly minutes?: number
  readonly isOptional?: boolean
  /** The audience's copy of the plan has only the captions. */
  readonly notesHtml?: string
  /** True if the spoken lines in the notes are a lecture's, and therefore public. A plan file can't set it. */
  readonly isCaptioned?: true
}

/** The front matter that adapts a slide to a plan that skips related slides. */
export interface SlideChanges {
  /** The zero-based indexes of the quiz questions whose answers weren't taught. */
  readonly omittedQuestions?: readonly number[]
  readonly clicks?: number
  /** The IDs of the predictions that the slide answers, but that the audience wasn't asked for. */
  readonly omittedPredictions?: readonly string[]
  /** The predictions that the slide answers, but that the audience voted on in an earlier round. */
  readonly earlierVotes?: readonly { readonly id: string; readonly round: number }[]
  /** True for a prediction that no later slide answers. */
  readonly revealsAnswer?: boolean
  /** For a slide of sources, the IDs of all that its module cites, so that skipping slides doesn't empty it. */
  readonly readingList?: readonly string[]
}

export interface OwnSlidesStep {
  /** The step's label in the agenda. */
  readonly title: string
  readonly slides: readonly OwnSlide[]
  /** Set for a `questions` step, whose one slide Peerlab writes. */
  readonly isQuestionTime?: true
}

export interface LabStep extends Pick<SlideOverrides, 'notesHtml'> {
  readonly lab: string
  readonly title: string
  /** The time that participants get for the lab. */
  readonly minutes: number
}

export interface BreakStep extends Pick<SlideOverrides, 'notesHtml'> {
  readonly breakMinutes: number
  /** A label to show instead of "Break", such as "Lunch". */
  readonly title?: string | undefined
}

/** A slide from one of the presenter's Markdown files. */
export interface OwnSlide {
  /** The file's name and the slide's id, as in `about-us/team`. */
  readonly id: string
  readonly title: string
  readonly minutes: number
  readonly html: string
  /** The number of clicks that reveal the elements of `html` that have a `data-click`. */
  readonly clicks?: number
  readonly component?: OwnComponent | undefined
  /** The part of the slide that follows the component. */
  readonly htmlBelow?: string
  /** Empty in the copy of the plan that the audience receives. */
  readonly notesHtml: string
}

/** A demo, a drawing, or a vote, with props that the CLI has validated. */
export interface OwnComponent {
  readonly name: 'Demo' | 'DrawnNetwork' | 'Poll' | 'Predict'
  readonly props: { readonly [name: string]: unknown }
}

/** The id of the element that holds the plan, as JSON, in the slides' HTML page. */
export const workshopElementId = 'peerlab-workshop'

/** The id of the element in which a published site holds a plan that a link can select. */
export const offeredPlanElementId = (plan: string): string => `${workshopElementId}-${plan}`

/**
 * Whether slides and notes may refer to a module. Only workshops exclude modules, because the audience of a single deck
 * may have seen the others.
 *
 * @param number the number that slides use for the module, such as 3 for `03-gossip`
 */
export function hasModule(number: number, workshop: Workshop | undefined): boolean {
  return workshop?.agenda.some((step) => 'module' in step && Number.parseInt(step.module, 10) === number) ?? true
}

/** Returns the ID under which a session keeps the votes on a slide's question, which differs in each round. */
export function idInRound(id: string, frontmatter: Pick<ModuleStep, 'round'> & SlideChanges): string {
  const { round = 1 } = frontmatter.earlierVotes?.find((vote) => vote.id === id) ?? frontmatter
  return round === 1 ? id : `${id} #${round}`
}

/** Names a lab's step on the agenda and in lists of slides. */
export const labLabel = ({ title }: LabStep): string => `${title} (lab)`

export function hasLab({ agenda }: Workshop, id: string): boolean {
  return agenda.some((step) => 'lab' in step && step.lab === id)
}
