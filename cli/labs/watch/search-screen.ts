/** The screen of Try to break it: the runs so far, and then the result. */
import {
  describeSearch,
  describeSearchLimits,
  listTriedFaults,
  searchTitle,
} from '../../../course/labs/search-status.ts'
import type { Output } from '../../shared/output.ts'
import { codeLines, explanationLines, figureLines, sentenceLines } from './failure-text.ts'
import { clip, headerLine } from './task-screen.ts'
import { heightOf, spaced, wrap } from './terminal-text.ts'
import type { ShownSearch } from './watch-event.ts'
import type { WatchView } from './watch-view.ts'

/** @param keys The last lines of the screen. */
export function searchScreen(view: WatchView, search: ShownSearch, keys: readonly string[], out: Output): string[] {
  const { status } = search
  const header = [headerLine(view, out)]
  const title = titleLines(search, out)
  const footer = [...view.notices.flatMap((notice) => wrap(notice, out.columns)), ...keys]
  if (status.kind !== 'failed') {
    const tried = listTriedFaults(status).map((text) => `  ${text}`)
    return spaced([header, title, tried, wrap(out.dim(describeSearchLimits(status)), out.columns), footer])
  }

  const { failure, place } = status.failure
  const problem = [...sentenceLines(failure, out), ...explanationLines(failure.diagram, out)]
  const top = spaced([[...header, ...title], problem])
  const bottom = spaced([place ? codeLines(place, out) : [], footer])
  const freeRows = out.isLive ? out.rows - heightOf(bottom, out.columns) - 1 : Infinity
  const figure = figureLines(failure.diagram, out, freeRows - heightOf(top, out.columns) - 1)
  return spaced([clip(top, freeRows, out), figure, bottom])
}

function titleLines({ status, isOutdated }: ShownSearch, out: Output): string[] {
  const result = describeSearch(status)
  const current = status.kind === 'survived' ? out.blue(result) : result
  return wrap(
    `${out.bold(`${searchTitle}:`)} ${isOutdated ? out.dim(`${result}, before your last edit`) : current}`,
    out.columns,
  )
}
