/**
 * Adapts a lab's README and hints to Rust or Go, so that the explanations exist only once. The differences are listed in
 * sdk/starters/text.yaml and in each lab's text.yaml:
 *
 * - `phrases` replaces text wherever it appears. In `ts`, a space matches any whitespace, and ` … ` matches any text.
 * - `hints` replaces whole hints, as in `deliver/2` or `deliver/answer`. A hint with a block of TypeScript is left out
 *   unless it has a replacement.
 *
 * Each entry has a `rust` and a `go` version, or one for `both`. Any other camelCase name is converted to the language's
 * convention.
 */
import { join } from 'node:path'
import { readLink, toLink } from '@peerlab/engine'
import { formatExplanation, type FailureDiagram } from '@peerlab/engine/judging'
import { parse } from 'yaml'
import { hasCodeBlock } from '../../../course/labs/code-spans.ts'
import type { LabText } from '../../../course/labs/lab-text.ts'
import { readText } from '../../../shared/read-text.ts'
import { foldersOf } from '../../grading/lab/lab-folders.ts'
import type { Manifest } from '../../grading/lab/manifest.ts'
import { sdkDir, workFileOf, type CompiledLanguage, type Language } from '../../grading/languages/language.ts'
import { printable } from '../../grading/printable.ts'
import type { TaskVerdict } from '../../grading/report.ts'
import { selectText } from '../../../course/labs/text/environment.ts'
import { readLabDocuments } from '../../../course/labs/text/lab-documents.ts'

type Versions = { readonly [language in CompiledLanguage | 'both']?: string }

export interface Phrase extends Versions {
  readonly ts: string
}

export interface Translations {
  readonly phrases: readonly Phrase[]
  readonly hints?: { readonly [hint: string]: Versions }
}

/** @param lab Omit it for the translations that all labs share. */
export function readTranslations(lab = ''): Translations {
  return parse(readText(join(sdkDir, 'starters', lab, 'text.yaml'))) as Translations
}

export function translateReadme(manifest: Manifest, language: CompiledLanguage): string {
  const { readme } = readLabDocuments(foldersOf(manifest.id).source)
  const translate = proseTranslator(manifest, language)
  return withSdkGuide(translate(selectText(readme, 'terminal')), language)
}

export function translateLabText(text: LabText, manifest: Manifest, language: CompiledLanguage): LabText {
  const translate = proseTranslator(manifest, language)
  const { hints: replacements = {} } = readTranslations(manifest.id)
  const tasks = text.tasks.map((task) => ({
    ...task,
    text: translate(task.text),
    requirement: translate(task.requirement),
    details: translate(task.details),
    hints: task.hints.flatMap((hint, index) => {
      const versions = replacements[`${task.id}/${hint.isAnswer ? 'answer' : index + 1}`]
      const replacement = versions?.[language] ?? versions?.both
      if (replacement === undefined && hasCodeBlock(hint.text)) return []
      return { ...hint, text: replacement ?? translate(hint.text), edits: [] }
    }),
  }))
  return { ...text, intro: withSdkGuide(translate(text.intro), language), tasks, outro: translate(text.outro) }
}

function proseTranslator(manifest: Manifest, language: CompiledLanguage): (text: string) => string {
  const { id, files } = manifest
  const file = { ts: `labs/${id}/${files[0]}`, both: `labs/${id}/${workFileOf(manifest, language)}` }
  const phrases = [file, ...phrasesOf(id)]
  return (text) => replacePhrases(text, phrases, language, identifier)
}

function withSdkGuide(text: string, language: CompiledLanguage): string {
  return `${text.trimEnd()}\n\n#${readText(join(sdkDir, language, 'README.md'))}`
}

/**
 * Rewords a failed task for the language: the calls and messages that its check expects, the names of handlers, and
 * panics. It leaves traces and data alone.
 */
export function translateFailure<
  Task extends Pick<TaskVerdict, 'status' | 'message' | 'details' | 'replay' | 'diagram'>,
>(task: Task, { id }: Manifest, language: Language): Task {
  const { message, details, replay, diagram } = task
  if (language === 'ts' || message === undefined) return task
  const calls = callsOf(id)
  const translateCalls = (text: string): string => replacePhrases(text, calls, language)
  const translated = {
    ...task,
    ...(diagram && { diagram: translateDiagram(diagram, (text) => handlerName(translateCalls(text), language)) }),
  }
  if (details === undefined)
    return { ...translated, message: task.status === 'timed-out' ? handlerName(message, language) : message }
  const { property, expected, happened, cause, replay: command } = details.explanation
  const link = replay && translateLink(replay, translateCalls)
  const explanation = {
    ...details.explanation,
    property: details.rule === 'code/handler-throws' ? property?.replace('throw', 'panic') : property,
    expected: expected && translateCalls(expected),
    happened: happened && translatePanic(happened),
    cause: cause && translateCalls(cause),
    replay: link ? command?.replace(replay, () => link) : command,
  }
  return {
    ...translated,
    ...(link && { replay: link }),
    message: printable(formatExplanation(explanation)),
    details: { ...details, explanation },
  }
}

/** A replay link carries the failure's text too, which the browser's debugger displays. */
function translateLink(link: string, translate: (text: string) => string): string {
  try {
    const { spec, failure, ...notes } = readLink(link)
    return failure === undefined ? link : toLink(spec, { ...notes, failure: translate(failure) })
  } catch {
    return link // The lab's scenario may not be loaded in this process.
  }
}

function translateDiagram(diagram: FailureDiagram, translate: (text: string) => string): FailureDiagram {
  const { sentence, headline, earlier, note } = diagram
  return {
    ...diagram,
    sentence: { should: translate(sentence.should), but: translatePanic(sentence.but) },
    ...(headline && { headline: translate(headline) }),
    ...(earlier && { earlier: { text: translate(earlier.text) } }),
    ...(note && { note: translate(note) }),
  }
}

function translatePanic(text: string): string {
  return text.replace('threw panic:', 'panicked:')
}

/** Converts a handler's name, such as `onMessage`, to the language's convention. Any other text is unchanged. */
export function handlerName(text: string, language: Language): string {
  return language === 'ts' ? text : text.replace(/\bon[A-Z][a-z]+\b/, (name) => rename(name, language))
}

export function patternOf({ ts }: Phrase): string {
  const escaped = ts.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&')
  return escaped.replaceAll(' … ', '[^]*?').replaceAll(' ', '\\s+')
}

const phrasesOf = (lab: string): Phrase[] => [...readTranslations(lab).phrases, ...readTranslations().phrases]

const callsOf = (lab: string): Phrase[] => phrasesOf(lab).filter(({ ts }) => /^(?:host\.|\{ type:)/.test(ts))

/** A name that's followed by `=` is a scenario's parameter, which is the same in every language. */
const identifier = String.raw`(?<=\boptions\.)\w+|\b[a-z]+(?:[A-Z][a-z]+)+\b(?!=)`

/** Makes a single pass, so that a replacement is never translated again. */
function replacePhrases(text: string, phrases: readonly Phrase[], language: CompiledLanguage, names?: string): string {
  const alternatives = [...phrases.map((phrase) => `(${patternOf(phrase)})`), ...(names === undefined ? [] : [names])]
  return text.replace(new RegExp(alternatives.join('|'), 'g'), (match: string, ...groups: unknown[]) => {
    const phrase = phrases.find((_, i) => groups[i] !== undefined)
    return phrase?.[language] ?? phrase?.both ?? rename(match, language)
  })
}

function rename(name: string, language: CompiledLanguage): string {
  if (language === 'rust') return name.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`)
  return ['id', 'ttl'].includes(name) ? name.toUpperCase() : name[0]!.toUpperCase() + name.slice(1)
}
