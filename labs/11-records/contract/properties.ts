import { firstDifference, type Message, type Trace } from '@peerlab/engine'
import { verifyRecord, type SignedRecord } from '@peerlab/engine/protocols'
import { each, plural, sendsToKnown, show, violation, type SentPacket, type Violation } from '@peerlab/engine/judging'
import type { ObservedRequest, RecordEvidence, RecordProperty } from './evidence.ts'
import { minutes, wrongGetReply, wrongPutReply, type Reply } from './replies.ts'

export const validatesPuts: RecordProperty = {
  title: 'a node stores the latest validly signed version and rejects everything else',
  check: (evidence) =>
    findWrongPutReply(evidence, ({ type }, reasons) => type === (reasons.size === 0 ? 'stored' : 'refused')),
}

/** Checked after `validatesPuts`, because a wrong error code can be a side effect of storing a bad version earlier. */
export const returnsErrorCode: RecordProperty = {
  title: 'a node rejects a put with the correct error code',
  check: (evidence) => findWrongPutReply(evidence, ({ code }, reasons) => reasons.size === 0 || reasons.has(code!)),
}

function findWrongPutReply(
  { requests, rules }: RecordEvidence,
  isCorrect: (answer: Partial<Reply>, reasons: ObservedRequest['reasons']) => boolean,
): Violation | undefined {
  for (const request of requests) {
    const { message, reasons, answer } = request
    const { type, code } = (answer?.message ?? {}) as Partial<Reply>
    if (message.type !== 'put' || isCorrect({ type, code } as Partial<Reply>, reasons)) continue
    return wrongPutReply(request, message, rules)
  }
  return undefined
}

export const answersGets: RecordProperty = each(
  'a node responds to a get with the stored version, unmodified',
  ({ requests }) => requests,
  (request, { rules }) => {
    const { message, known, answer } = request
    if (message.type !== 'get') return undefined
    const given = (answer?.message as Reply | undefined)?.record ?? undefined
    const difference = firstDifference(known, given, 'record')
    if (answer !== undefined && difference === undefined) return undefined
    return wrongGetReply(request, given, rules)
  },
)

/** The properties that every storage node must satisfy. */
export const storageProperties: readonly RecordProperty[] = [validatesPuts, answersGets, returnsErrorCode, sendsToKnown]

const maxSlots = 8

/** Compares the result of each read with the responses that the reader received. */
export const readsLatestVersion: RecordProperty = {
  title: 'a reader picks the latest version signed by the owner',
  check({ trace, reportedBy }) {
    const reads = new Map<number, { readonly publicKey: Uint8Array; readonly responses: SignedRecord[] }>()
    for (const { kind, node, subject, number } of trace.events()) {
      if (kind === 'command' && (subject as Message).type === 'read') {
        reads.set(node, { publicKey: (subject as { readonly publicKey: Uint8Array }).publicKey, responses: [] })
      }
      const read = reads.get(node)
      const { type, record } = (subject ?? {}) as Partial<Reply>
      if (kind === 'message' && type === 'record' && record) read?.responses.push(record)
      const report = reportedBy(number).find(({ event }) => event === 'read')
      if (report === undefined || read === undefined) continue
      reads.delete(node)
      // Readers always request the record with an empty salt.
      const own = read.responses.filter(
        ({ publicKey, salt }) => publicKey.join() === read.publicKey.join() && salt.length === 0,
      )
      const newest = own.sort((a, b) => b.sequence - a.sequence).find(verifyRecord)?.sequence ?? null
      const { sequence = null } = (report.detail ?? {}) as { readonly sequence?: number | null }
      if (sequence === newest) continue
      const picked = read.responses.find((response) => response.sequence === sequence)
      const flaw = picked && findFlaw(picked, read.publicKey)
      const slots = read.responses.map((response) => ({
        label: `version ${response.sequence}`,
        detail: findFlaw(response, read.publicKey) ?? 'valid',
        ...(response === picked && { emphasis: 'wrong' as const }),
      }))
      return violation('records/read-latest', {
        should: `Node ${node} should pick ${newest === null ? 'nothing' : `version ${newest}`} from ${plural(read.responses.length, 'response')}`,
        but: `it picked ${sequence === null ? 'nothing' : `version ${show(sequence)}`}${flaw === undefined ? '' : ` (${flaw})`}`,
        figure: {
          kind: 'slots',
          name: 'Responses, in order of arrival',
          rows: [
            {
              label: 'received',
              slots: slots.slice(0, maxSlots),
              omitted: Math.max(0, slots.length - maxSlots),
              fault: newest === null ? 'none is valid' : `${newest} is the latest valid version`,
            },
          ],
        },
        at: number,
        report: 'read',
        mark: 'wrong version',
        method: '#selectLatest',
      })
    }
    return undefined
  },
}

function findFlaw(record: SignedRecord, publicKey: Uint8Array): string | undefined {
  if (record.publicKey.join() !== publicKey.join()) return 'wrong key'
  if (record.salt.length > 0) return 'wrong salt'
  return verifyRecord(record) ? undefined : 'bad signature'
}

/** Only owners republish, so in a run without injected requests, every put comes from the owner. */
export const republishes: RecordProperty = {
  title: 'an owner republishes its latest version once per interval, even after a restart',
  check({ trace, sent, run, rules }) {
    const puts = sent.filter(({ message }) => message.type === 'put')
    const [first] = puts
    if (first === undefined)
      return violation('records/announce', {
        should: 'The owner should send its record to each neighbor',
        but: 'no node sent a put',
        method: '#announce',
      })
    const owner = first.from
    const { now, topology } = run.session.simulation
    const restarts = [...trace.events()].filter(({ kind, node }) => kind === 'restart' && node === owner)
    for (const to of Array.from(topology.neighbors(owner))) {
      const own = [first, ...puts.filter((put) => put.to === to)]
      const gaps = own.map(({ time }, i) => (own[i + 1]?.time ?? now) - time)
      // Timers don't run while a node is down, so measure from the restart.
      const restartIn = (i: number) =>
        restarts.findLast(({ time }) => time > own[i]!.time && time <= own[i]!.time + gaps[i]!)
      const late = gaps.findIndex((gap, i) => {
        const { time } = own[i]!
        // Allow a few seconds for retries of unacknowledged puts.
        return time + gap - (restartIn(i)?.time ?? time) > rules.announceInterval + 10_000
      })
      if (late < 0) continue
      const { time, cause } = own[late]!
      const restart = restartIn(late)
      const since = restart?.time ?? time
      const servedOthers = puts.some(
        (put) => put.time >= since + rules.announceInterval && put.time < time + gaps[late]!,
      )
      return violation(restart === undefined ? 'records/republish' : 'records/republish-after-restart', {
        should: `Node ${owner} should republish every ${minutes(rules.announceInterval)}${restart === undefined ? '' : ', even after a restart'}`,
        but: `it sent no put to node ${to} for ${minutes(gaps[late]!)}`,
        note: servedOthers ? 'It did republish to another neighbor in that time.' : undefined,
        cause: servedOthers
          ? undefined
          : `Does ${restart ? 'a restart' : 'every announcement'} set a timer for rules.announceInterval? Does onTimer then announce?`,
        at: restart?.number ?? cause,
        related: [cause],
        neglected: { node: to, mark: 'no put in time' },
        mark: restart ? 'no republish follows' : `last put to node ${to}`,
        // After a restart, the fault is usually a missing call to #announce.
        method: restart === undefined && !servedOthers ? '#announce' : null,
      })
    }
    return findModifiedVersion(puts, trace)
  },
}

/** Catches solutions that start another repeating timer for each new version. */
export const limitsRepublishing: RecordProperty = {
  title: 'an owner republishes only its latest version, and at most once per interval',
  check({ trace, sent, run, rules }) {
    const puts = sent.filter(({ message }) => message.type === 'put')
    const [first] = puts
    if (first === undefined) return undefined
    // Count request IDs, because a retry reuses the ID of the original put.
    const requests = new Set(
      puts.flatMap(({ to, message }) => (to === first.to ? [message['requestId' as 'type']] : [])),
    )
    const signed = trace.reports.filter(({ event }) => event === 'signed').length
    const { now } = run.session.simulation
    const maxPuts = signed + Math.ceil(now / rules.announceInterval)
    if (requests.size <= maxPuts) return undefined
    return violation('records/republish-rate', {
      should: `Node ${first.from} should send each neighbor at most ${maxPuts} puts in this run`,
      but: `it sent ${requests.size} to node ${first.to}`,
      note: `That allows one per version (${signed}) and one per interval.`,
      timer: true,
      cause: 'The code may run several timers at once, or one that is shorter than rules.announceInterval.',
      at: puts.at(-1)!.cause,
      measured: { name: 'Puts to one neighbor', value: requests.size, limit: maxPuts },
    })
  },
}

/** Checks that a republish resends the latest version unchanged. Only a publish command may create a new version. */
function findModifiedVersion(puts: readonly SentPacket[], trace: Trace): Violation | undefined {
  let newest: SignedRecord | undefined
  for (const { message, cause, from } of puts) {
    const { record } = message as Message & { readonly record: SignedRecord }
    const { sequence } = record
    const isFromCommand = trace.event(cause).kind === 'command'
    if (newest === undefined || (isFromCommand && sequence > newest.sequence)) newest = record
    const difference = firstDifference(newest, record, 'record')
    if (difference === undefined) continue
    return violation('records/republish-unchanged', {
      should: `Node ${from} should republish version ${newest.sequence} unchanged`,
      but: sequence === newest.sequence ? `its copy differs (${difference})` : `it sent version ${sequence}`,
      note: 'Only a publish command creates a new version, which needs a higher sequence number.',
      at: cause,
      packet: { message },
    })
  }
  return undefined
}

export const resumesAfterRestart: RecordProperty = {
  title: 'an owner keeps its key and continues its sequence numbers after a restart',
  check({ trace }) {
    const signed = trace.reports.filter(({ event }) => event === 'signed')
    for (const [i, { detail, node, cause }] of signed.slice(1).entries()) {
      const before = signed[i]!.detail as SignedRecord
      const { publicKey, sequence } = detail as SignedRecord
      const hasKey = publicKey.join() === before.publicKey.join()
      if (hasKey && sequence === before.sequence + 1) continue
      const restart = [...trace.events()].find(
        (event) =>
          event.kind === 'restart' && event.node === node && event.number > signed[i]!.cause && event.number <= cause,
      )
      return violation(hasKey ? 'records/next-sequence' : 'records/keep-key', {
        should: `Node ${node} should sign version ${before.sequence + 1} ${hasKey ? 'next' : 'with its original key'}`,
        but: `it signed version ${sequence}${hasKey ? '' : ' with a different public key'}`,
        note: restart && 'It restarted in between.',
        cause: `Does it keep its ${hasKey ? 'latest version' : 'key'} in host.storage, and ${hasKey ? 'count on from there' : 'reuse it'}?`,
        related: [signed[i]!.cause, restart?.number],
        method: restart === undefined ? '#publish' : null,
        at: cause,
        report: 'signed',
      })
    }
    return undefined
  },
}
