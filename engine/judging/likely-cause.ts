import type { Message } from '../core/data.ts'
import type { SubjectFailure } from './subject/subject.ts'

/**
 * Matches an attempt to call a literal or the result of another call, which usually means that a semicolon is missing.
 */
const callsNonIdentifier = /(?:\)|\}|^\[.*\]|^".*"|^[\d.]+|^true|^false|^null) is not a function$/

/**
 * Guesses the cause of an error whose message tends to mislead students.
 *
 * @param received The message that the code was handling, if any.
 */
export function likelyCause({ message, invalid }: SubjectFailure, received?: Message): string | undefined {
  return invalid === undefined ? explainRuntimeError(message) : explainUndefined(invalid.undefinedField, received)
}

/** JavaScript's own errors have no codes, so their text is all that we have. */
function explainRuntimeError(errorMessage: string): string | undefined {
  if (callsNonIdentifier.test(errorMessage))
    return 'A semicolon may be missing, because a line that starts with ( or [ continues the previous statement.'
  const [, member] = /\b(host|options) is not defined$/.exec(errorMessage) ?? []
  if (member !== undefined) return `In a method, use the field that the constructor sets, such as this.#${member}.`
  if (/\bhost\]?\.\w*(?:Timer|Timeout|Interval) is not a function$/.test(errorMessage))
    return 'The timer methods are host.setTimer(name, delay) and host.cancelTimer(name).'
  const [, hostMember] = /^(storage|random|neighbors) is not defined$/.exec(errorMessage) ?? []
  return hostMember && `Did you mean this.#host.${hostMember}?`
}

function explainUndefined(field: string | undefined, received: Message | undefined): string | undefined {
  if (!field || received === undefined) return undefined
  if (field === 'replyTo' && !Object.hasOwn(received, 'requestId'))
    return 'The incoming message has no requestId to use as replyTo. Do you validate a request before you reply?'
  return `The value for ${field} may come from a lookup that found nothing, or from a field that the incoming message lacks.`
}
