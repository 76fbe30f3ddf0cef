/** A module's metadata, exported by its `index.ts`. The course-wide lists are built from these. */
export interface CourseModule {
  /** The directory name, in the form `NN-topic`. */
  readonly id: string
  /** The topic's standard name, such as "NAT traversal". It's shown wherever the question is. */
  readonly title: string
  /** The question that opens the deck. The audience shouldn't be able to answer it yet. */
  readonly question: string
  /** False if the module has only a deck. Peerlab sets this. */
  readonly hasChapter?: boolean
  /** The question that each of the module's scenarios answers, by scenario ID. The playground lists them. */
  readonly simulations?: { readonly [scenario: string]: string }
  readonly claims: readonly Claim[]
  /** The terms that this module introduces. Each one must appear on a slide. */
  readonly glossary: readonly Term[]
  /** The sources that no earlier module cites. */
  readonly sources: Sources
}

/** A common misconception about peer-to-peer networks, and its correction. */
export interface Claim {
  /** The misconception, as people usually phrase it. */
  readonly claim: string
  readonly verdict: 'wrong' | 'outdated' | 'only under a condition'
  /** The correction, in one sentence. */
  readonly instead: string
  /** Source IDs. */
  readonly sources: readonly string[]
  /** The `id` of the slide that corrects the claim. */
  readonly slide: string
  /** An exact quote from that slide or its notes. A test uses it to catch entries that have gone stale. */
  readonly says: string
  /** A quote from the module's chapter, where it corrects the claim. The glossary links to the section that has it. */
  readonly passage?: string
}

/** A glossary entry. It links to the section of its module's chapter that has it in bold, or else that mentions it. */
export interface Term {
  /** Spelled as in the specs and papers: lowercase, unless it's a proper name or an acronym. */
  readonly term: string
  /** A definition of at most 40 words. */
  readonly meaning: string
  /** Synonyms and abbreviations that readers might search for. */
  readonly also?: readonly string[]
}

/** The title and the site-relative path of the section that explains each term and claim, by module. */
export interface Explanations {
  readonly [module: string]: { readonly [termOrClaim: string]: { readonly name: string; readonly path: string } }
}

/** Sources by ID. A slide cites them in its front matter, as in `sources: [demers-1987]`. */
export interface Sources {
  readonly [id: string]: Source
}

export interface Source {
  /** The citation printed on slides: authors and year, or the document's name. */
  readonly name: string
  readonly group: SourceGroup
  /** A few words on what the course uses it for. */
  readonly about: string
  /** The title and the venue or publisher. */
  readonly title: string
  readonly url: string
}

export type SourceGroup = 'Papers' | 'libp2p' | 'Ethereum' | 'Bitcoin' | 'Internet' | 'Systems' | 'History' | 'Law'
