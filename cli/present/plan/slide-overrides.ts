/** Reads the duration, notes, and other values that a plan sets for a slide. */
import type { SlideOverrides } from '../../../course/decks/workshops.ts'
import type { PlanFiles } from './plan-files.ts'
import { renderMarkdown, type Excerpt } from './render-markdown.ts'
import { quote, type YamlValue } from '../../shared/yaml-file.ts'

export type OverrideFields = Partial<Record<'minutes' | 'optional' | 'notes', YamlValue | undefined>>

export interface SlideEntry extends OverrideFields {
  readonly slide: YamlValue
}

const entryFix = 'Write "- slide: fanout", and align keys such as "notes" below "slide".'

/** @param keys the keys that the entry can have besides `slide` */
export function readSlideEntry(item: YamlValue, keys: readonly (keyof OverrideFields)[]): SlideEntry {
  const { slide, ...fields } = item.fields(['slide', ...keys], entryFix)
  if (slide === undefined) throw item.error(`The entry ${quote(item.written)} names no slide.`, entryFix)
  return { slide, ...fields }
}

export function readOverrides({ minutes, optional, notes }: OverrideFields, files: PlanFiles): SlideOverrides {
  return {
    ...(minutes && { minutes: minutes.minutes() }),
    ...(optional && { isOptional: optional.boolean() }),
    ...(notes && { notesHtml: renderMarkdown(notesExcerpt(notes), files).html }),
  }
}

export function notesExcerpt(notes: YamlValue): Excerpt {
  const startsOnNextLine = /^[|>]/.test(notes.written)
  return { path: notes.path, text: notes.text(), line: startsOnNextLine ? notes.line + 1 : notes.line }
}
