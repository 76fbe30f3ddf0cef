/** Reads the title, notes, and other values that a plan sets for a slide. */
import type { SlideOverrides } from '../../../course/decks/workshops.ts'
import { isLectureScript } from './lecture-scripts.ts'
import type { PlanFiles } from './plan-files.ts'
import { renderLine, renderMarkdown, type Excerpt } from './render-markdown.ts'
import { quote, type YamlValue } from '../../shared/yaml-file.ts'

export const overrideKeys = ['title', 'subtitle', 'minutes', 'optional', 'notes'] as const

export type OverrideFields = Partial<Record<(typeof overrideKeys)[number], YamlValue | undefined>>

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

export function readOverrides(fields: OverrideFields, files: PlanFiles): SlideOverrides {
  const { title, subtitle, minutes, optional, notes } = fields
  const heading = title && renderLine(excerptOf(title), files)
  const notesHtml = notes && renderMarkdown(excerptOf(notes), files).html
  return {
    ...(heading && { title: heading.text, titleHtml: heading.html }),
    ...(subtitle && { subtitleHtml: subtitle.isEmpty ? '' : renderLine(excerptOf(subtitle), files).html }),
    ...(minutes && { minutes: minutes.minutes() }),
    ...(optional && { isOptional: optional.boolean() }),
    ...(notesHtml !== undefined && { notesHtml }),
    ...(notesHtml !== undefined && isLectureScript(notesHtml) && { isCaptioned: true }),
  }
}

export function excerptOf(value: YamlValue): Excerpt {
  const startsOnNextLine = /^[|>]/.test(value.written)
  return { path: value.path, text: value.text(), line: startsOnNextLine ? value.line + 1 : value.line }
}
