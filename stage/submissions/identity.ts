/** Decides which of a computer's users a submission is from. The report then joins a person's computers by their ID. */
import { randomBytes } from 'node:crypto'
import { RejectedRequestError, toSingleLine } from '../http/parse-request.ts'
import { maxIdentityChars, type Submission } from '../protocol/submissions.ts'

export interface Identity {
  /** Unique among the people on one computer. */
  readonly person: string
  readonly name: string
  /** Empty if they gave none. */
  readonly id: string
}

export const isSameText = (a: string, b: string): boolean => a.toLowerCase() === b.toLowerCase()

/** People type these into an optional field, and they mustn't become one person for it. */
export function withoutPlaceholder(id: string): string {
  return /^(?:[\p{P}\s]*|none|no|n\/?a)$/iu.test(id) ? '' : id
}

/**
 * Returns undefined if we have to ask whether it's a correction or someone else. A correction only ever applies to the
 * computer's latest user, so claiming an ID can't rename its owner.
 *
 * @param users the people who have submitted from the computer, latest first
 * @param isRepeat whether its latest user has already submitted this code, as when a response was lost
 * @throws {@link RejectedRequestError} if the name or the ID is unusable
 */
export function identify(submission: Submission, users: readonly Identity[], isRepeat: boolean): Identity | undefined {
  const { change } = submission
  const [latest] = users
  const defaults = change === 'someone-else' ? undefined : latest
  const name = parseField('name', submission.name ?? defaults?.name ?? '')
  if (name === '') throw new RejectedRequestError('A submission needs your name.')
  const namesakes = users.filter((each) => isSameText(each.name, name))
  const lastId = (change === undefined ? namesakes[0] : defaults)?.id ?? ''
  const id = withoutPlaceholder(parseField('ID', submission.id ?? lastId))
  const known = namesakes.find((each) => isSameText(each.id, id))
  if (known !== undefined && known === latest && change === 'someone-else' && id === '' && !isRepeat) {
    throw new RejectedRequestError(
      `The last person on this computer also submitted as ${name}.\nIf that wasn't you, add your ID or email address.`,
    )
  }
  if (known === undefined && latest !== undefined && change === undefined) return undefined
  return { person: (known ?? defaults)?.person ?? randomBytes(6).toString('base64url'), name, id }
}

function parseField(field: string, text: string): string {
  const line = toSingleLine(text).normalize()
  if (line.length <= maxIdentityChars) return line
  throw new RejectedRequestError(`Your ${field} has ${line.length} characters, but the limit is ${maxIdentityChars}.`)
}
