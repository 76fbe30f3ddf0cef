declare module 'virtual:course' {
  import type { Component } from 'vue'

  type ChapterSummary = import('./outline.ts').ChapterSummary

  interface Chapter extends ChapterSummary {
    readonly load: () => Promise<{ readonly default: Component }>
  }

  /** The essay and the chapters, in reading order. */
  export const chapters: readonly Chapter[]

  /** The modules that have a deck but no chapter. */
  export const decks: readonly Pick<Chapter, 'id' | 'title' | 'question'>[]
}

declare module 'virtual:search' {
  import type { SearchEntry } from './search-entries.ts'

  /** A search entry for every section of every module. */
  export const entries: readonly SearchEntry[]
}

declare module 'virtual:explanations' {
  export const explanations: import('../../slides/course-module.ts').Explanations
}
