/**
 * Authors mark the text that applies to only one environment. A Markdown viewer shows the terminal's version:
 *
 *     <terminal>Use `--why` on</terminal><!-- browser: Find --> a node that missed the rumor.
 */
import { LabTextError } from './lab-text-error.ts'

export type Environment = 'terminal' | 'browser'

/** Code is matched only to skip it. */
const markers = /(`{3,})[^]*?\1|`(?:[^`\n]|\n(?!\n))+`|<(\/?terminal)>|<!--\s*browser:\s*([^]*?)\s*-->/g

/** Removes the markers and the other environment's text. Throws a {@link LabTextError} if the tags are unbalanced. */
export function selectText(source: string, environment: Environment): string {
  let selected = ''
  let position = 0
  let isInTerminal = false
  for (const { 0: marker, 2: tag, 3: browserText, index } of source.matchAll(markers)) {
    if (tag === undefined && browserText === undefined) continue
    if (!isInTerminal || environment === 'terminal') selected += source.slice(position, index)
    position = index + marker.length
    if (browserText !== undefined && environment === 'browser') selected += browserText
    if (tag === undefined) continue
    if (isInTerminal !== (tag === '/terminal')) throw unbalanced(source, index)
    isInTerminal = !isInTerminal
  }
  if (isInTerminal) throw unbalanced(source, position)
  return selected + source.slice(position)
}

function unbalanced(source: string, index: number): LabTextError {
  const line = source.slice(0, index).split('\n').length
  return new LabTextError(`line ${line}: <terminal> and </terminal> must come in pairs, without nesting`)
}
