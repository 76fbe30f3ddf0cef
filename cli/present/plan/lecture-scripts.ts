/** Decides which notes are public. Only the lectures' spoken lines are, because any other notes may be private. */
import { parse } from 'yaml'
import { keepSpokenLines } from '../../../course/decks/script.ts'
import { readText } from '../../../shared/read-text.ts'
import { findPlan } from './find-plan.ts'
import { PlanFiles } from './plan-files.ts'
import { renderMarkdown } from './render-markdown.ts'

const lectures = ['lecture', 'lecture-45', 'lecture-20']

let scripts: ReadonlySet<string> | undefined

/** Whether notes say exactly what a lecture says on one of its slides, as they do in a plan that includes or copies it. */
export function isLectureScript(notesHtml: string): boolean {
  scripts ??= new Set(lectures.flatMap(readScripts))
  return scripts.has(keepSpokenLines(notesHtml))
}

function readScripts(lecture: string): readonly string[] {
  const { path } = findPlan(lecture)
  const notes: string[] = []
  parse(readText(path), (key, value) => {
    if (key === 'notes') notes.push(value as string)
    return value
  })
  return notes.map((text) => keepSpokenLines(renderMarkdown({ path, text, line: 1 }, new PlanFiles()).html))
}
