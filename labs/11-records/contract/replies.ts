/** Explains a storage node's wrong replies. */
import { firstDifference, type Message, type Millis } from '@peerlab/engine'
import { maxSaltBytes, type PutRecord, type RecordRules, type SignedRecord } from '@peerlab/engine/protocols'
import { ms, plural, violation, type Violation, type ViolationFacts } from '@peerlab/engine/judging'
import type { ObservedRequest } from './evidence.ts'

export type Reply = Message & { readonly code?: number; readonly record?: SignedRecord | null }

const minute = 60_000

/** Rounds down to whole minutes. */
export function minutes(duration: Millis): string {
  return plural(Math.floor(duration / minute), 'minute')
}

export function wrongPutReply(request: ObservedRequest, put: PutRecord, rules: RecordRules): Violation {
  const { event, known, reasons, answer } = request
  const { type, code } = (answer?.message ?? {}) as Partial<Reply>
  const { sequence } = put.record
  const [reason] = reasons
  const facts = {
    but:
      type === undefined
        ? "it didn't respond"
        : `it responded "${type}"${code === undefined ? '' : ` with code ${code}`}`,
    at: event.number,
    packet: answer ?? { to: event.peer, message: reason === undefined ? 'stored' : 'refused' },
    method: '#store',
  }
  if (reason !== undefined) {
    const [expectedCode, { rule, because }] = reason
    return violation(type === 'refused' ? 'records/error-code' : rule, {
      ...facts,
      should: `Node ${event.node} should reject version ${sequence} with code ${expectedCode}, because ${because}`,
      ...(expectedCode !== 206 && (describeLimit(expectedCode, put, rules) ?? describeHistory(request, rules))),
    })
  }
  const isRepeat = known?.sequence === sequence
  return violation(isRepeat ? 'records/accept-repeat' : 'records/accept-valid', {
    ...facts,
    should: `Node ${event.node} should ${isRepeat ? 'accept an identical repeat of' : 'store'} version ${sequence}`,
    ...(isRepeat &&
      code === 302 && {
        cause: 'Do you allow an equal version, and compare the values byte by byte rather than with ===?',
      }),
    ...(describeLimit(code, put, rules) ?? describeFalseAlarm(code, put, known) ?? describeHistory(request, rules)),
  })
}

export function wrongGetReply(
  request: ObservedRequest,
  given: SignedRecord | undefined,
  rules: RecordRules,
): Violation {
  const { event, known, lastPut, answer } = request
  const response = given === undefined ? 'it responded without a record' : `it sent version ${given.sequence}`
  const facts = {
    should: `Node ${event.node} should respond with ${known === undefined ? 'no record' : `version ${known.sequence}`}`,
    but: answer === undefined ? "it didn't respond" : response,
    packet: answer ?? { to: event.peer, message: 'record' },
    // The reply doesn't show whether #store or #find is at fault.
    method: null,
    ...describeHistory(request, rules),
  }
  if (known === undefined) return violation(lastPut === undefined ? 'records/never-stored' : 'records/expiry', facts)
  if (known.sequence !== given?.sequence) return violation('records/serve-latest', facts)
  return violation('records/serve-unmodified', {
    ...facts,
    but: `its copy differs (${firstDifference(known, given, 'record')})`,
  })
}

function describeLimit(
  code: number | undefined,
  { record }: PutRecord,
  rules: RecordRules,
): Partial<ViolationFacts> | undefined {
  if (code === 205)
    return {
      note: `The value has ${plural(record.value.length, 'byte')}, and rules.maxValueBytes allows up to ${rules.maxValueBytes}.`,
    }
  if (code === 207)
    return { note: `The salt has ${plural(record.salt.length, 'byte')}, and up to ${maxSaltBytes} are allowed.` }
  return undefined
}

/** Says why an error code doesn't apply to a valid put. */
function describeFalseAlarm(
  code: number | undefined,
  { record, cas }: PutRecord,
  known: SignedRecord | undefined,
): Partial<ViolationFacts> | undefined {
  if (code === 206) {
    const salt = record.salt.length === 0 ? 'no salt' : `a ${record.salt.length}-byte salt`
    return {
      note: `Its signature is valid, and it has ${salt}.`,
      cause: 'Do you verify exactly the bytes that the owner signed?',
      method: null,
    }
  }
  if (code !== 301) return undefined
  if (cas === undefined) return { note: 'Code 301 is for a cas mismatch, and this put has no cas.' }
  return {
    note: `Its cas is ${cas}, which ${known === undefined ? "doesn't apply when no version is stored" : 'matches the stored version'}.`,
  }
}

/** Says what the node should have in storage, and which put might have disturbed that. */
function describeHistory(request: ObservedRequest, rules: RecordRules): Partial<ViolationFacts> {
  const { event, message, lastPut, previousPut } = request
  const stored = describeStored(request, rules)
  const ownHistory = { note: stored, related: [lastPut?.event.number] }
  if (previousPut === undefined || previousPut.event === lastPut?.event) return ownHistory
  const name = message.type === 'put' ? message.record : message
  const { publicKey, salt, sequence } = previousPut.record
  const isSameOwner = publicKey.join() === name.publicKey.join()
  const isSameRecord = isSameOwner && salt.join() === name.salt.join()
  // When a test is about a record's age, other records are a distraction.
  if (!isSameRecord && lastPut !== undefined && event.time - lastPut.event.time > minute) return ownHistory
  const otherRecord = isSameOwner ? 'with the same key and another salt' : 'from another owner'
  const relation = isSameRecord ? 'of this record, and refusing it should have changed nothing' : otherRecord
  return {
    note: `${stored} The previous put was version ${sequence} ${relation}.`,
    related: [lastPut?.event.number, previousPut.event.number],
  }
}

function describeStored({ event, message, known, lastPut }: ObservedRequest, { lifetime }: RecordRules): string {
  if (lastPut === undefined) return 'No version should be stored yet.'
  const version = `Version ${lastPut.record.sequence}`
  if (known === undefined)
    return `${version} should have expired ${ms(event.time - lastPut.expiresAt)} ago (rules.lifetime).`
  const age = event.time - lastPut.event.time
  if (age <= minute && message.type === 'put' && message.record.sequence === known.sequence) {
    const { value } = message.record
    return value.join() === known.value.join()
      ? 'The put repeats the stored version and value.'
      : `The stored value has ${plural(known.value.length, 'byte')}, and the new one has ${value.length}.`
  }
  if (age <= minute) return `${version} should be in storage.`
  return `${version} was ${lastPut.isRenewal ? 'renewed by a repeated put' : 'stored'} ${minutes(age)} ago, and rules.lifetime is ${minutes(lifetime)}.`
}
