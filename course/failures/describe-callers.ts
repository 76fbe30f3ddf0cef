import type { ResponsibleCode } from '@peerlab/engine/judging'

/** Returns the text that follows the place of an exception, such as `, called by #sendBack (line 190)`. */
export function describeCallers(callers: ResponsibleCode['callers'] = []): string {
  return callers.map(({ method, line }, i) => `, ${i === 0 ? 'called by' : 'from'} ${method} (line ${line})`).join('')
}
