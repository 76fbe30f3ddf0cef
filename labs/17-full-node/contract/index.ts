import type { RunSpec } from '@peerlab/engine'
import { checkFaults, firstFinding, LocalSubject, search } from '@peerlab/engine/judging'
import type { Contract, ContractTask, Draw, Finding, Outcome, Subject, SubjectFactory } from '@peerlab/engine/judging'
import { FullNode } from '@peerlab/engine/protocols'
import { fullNodeStages, type FullNodeStage } from '@peerlab/engine/scenarios'
import { describeAttack } from './attacks.ts'
import {
  announcesOwnChain,
  catchesUp,
  escapesEventually,
  keepsUp,
  keepsUpDuring,
  replacesDeadAddresses,
  resumes,
  reunites,
} from './chain.ts'
import { limits, nodeEvidence, observe, stageRun, type Case, type Properties } from './evidence.ts'
import { dropsForeigners, shunsForeigners } from './foreigners.ts'
import {
  answersHandshakes,
  findsPeers,
  greetsItsPeers,
  probesSparingly,
  pushesOnlyToPeers,
  speaksSync,
} from './peers.ts'
import { questions } from './questions.ts'
import { enforcesQuota, limitsUpload, publishes, rebroadcasts, relays, sendsOnlyValid } from './relay.ts'
import { revision1Cases } from './revision-1.ts'
import { forgedDownloads, forgedRumors, forksAndCrashes, gradedCase, target, type AttackKind } from './search.ts'
import { forgetsCrowd, staysBounded } from './state.ts'

const always: Properties = [
  sendsOnlyValid,
  speaksSync,
  announcesOwnChain,
  answersHandshakes,
  probesSparingly,
  shunsForeigners,
]

function casesByTask(draw: Draw): Record<string, readonly Case[]> {
  if (draw.revision === 1) return revision1Cases(draw)
  // The stages share a seed, and therefore their keys and first blocks, which saves most of the signing.
  const run = (stage: FullNodeStage, ...properties: Properties): Case => [
    stageRun(stage, draw.seed('network')),
    [...always, ...properties],
  ]
  const scripted = {
    join: [run('join', dropsForeigners, findsPeers), run('join-audit', dropsForeigners, findsPeers)],
    relay: [
      run('relay', dropsForeigners, relays, publishes),
      run('relay-audit', relays, pushesOnlyToPeers, greetsItsPeers),
    ],
    sync: [run('sync', catchesUp, resumes, keepsUp)],
    heal: [run('heal', keepsUp, reunites), run('heal-audit', catchesUp, resumes, keepsUp)],
    eclipse: draw.isHidden ? [run('eclipse', escapesEventually)] : draw.seeds('network', 3).map(promptEscape),
    flood: [
      run('flood', enforcesQuota, limitsUpload, relays, publishes, keepsUp),
      run('flood-audit', enforcesQuota, limitsUpload, relays, keepsUp),
    ],
    mainnet: [
      run('mainnet', dropsForeigners, enforcesQuota, limitsUpload, keepsUp, publishes, forgetsCrowd),
      run('churn-audit', replacesDeadAddresses),
      run('soak', rebroadcasts, staysBounded),
    ],
  }
  if (draw.revision === 2)
    return { ...scripted, sync: [...scripted.sync, run('sync-audit', catchesUp, resumes, keepsUp)] }
  // We chose seeds that combine many kinds of attack. The known-wrong solutions show what each one has to catch.
  const seeded = (kind: AttackKind, attack: number): Case => gradedCase(kind, { network: draw.seed('network'), attack })
  return {
    ...scripted,
    relay: [...scripted.relay, seeded(forgedRumors, 702)],
    sync: [...scripted.sync, seeded(forgedDownloads, 3736)],
    heal: [...scripted.heal, seeded(forksAndCrashes, 169)],
  }
}

/**
 * A node that tries random addresses escapes by luck. It has to do so quickly in three public runs, but gets five times
 * as long in the hidden one, so a design that would fail the instructor's key almost surely fails in public first.
 */
function promptEscape(seed: number): Case {
  const deadline = fullNodeStages.eclipse.jam![1] + 12_000
  const endsAt = deadline + 16_000
  return [stageRun('eclipse', seed, endsAt), [...always, keepsUpDuring(deadline, endsAt)]]
}

const harness = { class: 'FullNode', interpret: nodeEvidence, observe, limits, describe: describeAttack }
const firstScriptedNode = 3
const partFiles = { Discovery: 'from-lab02.ts', Gossip: 'from-lab03.ts', PeerTable: 'from-lab05.ts' }

export const contract: Contract = {
  lab: '17-full-node',
  questions,
  tasks: (draw) => createTasks(casesByTask(draw)),
  fuzzer(subject, seed, options) {
    const reference: SubjectFactory = async () => new LocalSubject({ FullNode })
    const tasks = createTasks(searchPrerequisites(seed))
    return search(target, { ...harness, subject, reference, tasks }, { ...options, seed, passed: undefined })
  },
}

/** The full tasks are slow, and they include attacks, so a careless node would skip the search that exposes it. */
function searchPrerequisites(seed: number): Record<string, readonly Case[]> {
  return {
    sync: [[stageRun('forgery-audit', seed), [catchesUp, resumes]]],
    heal: [[stageRun('heal-audit', seed), [catchesUp]]],
  }
}

function createTasks(casesById: Record<string, readonly Case[]>): ContractTask[] {
  return Object.entries(casesById).map(([id, cases]) => ({
    id,
    async check(subject) {
      for (const each of cases) {
        const outcome = await checkStage(each, subject)
        if (outcome.finding !== undefined) return outcome
      }
      return {}
    },
  }))
}

/** Checks one run. If it fails with the student's files from earlier labs, repeats it without them. */
async function checkStage([stage, properties, attacks = []]: Case, createSubject: SubjectFactory): Promise<Outcome> {
  const found = await checkFaults({ spec: stage, safety: properties }, attacks, { ...harness, subject: createSubject })
  if (found === undefined) return {}
  const { spec } = found
  const subject = await createSubject()
  const ownFiles = ownPartFiles(subject).join(', ')
  const finding = withAuditNote(found, spec)
  if (ownFiles === '' || finding.kind === 'missing') return { finding }
  const withBuiltInParts = { ...spec, parameters: { ...spec.parameters, builtInParts: true } }
  const control = firstFinding(observe(withBuiltInParts, subject), properties, limits)
  const difference = control?.property === finding.property ? '' : ` (on "${control?.property}")`
  const attribution =
    control === undefined
      ? `This run passes with the built-in parts, so start with ${ownFiles}, and with what full-node.ts assumes about that code.`
      : `This run also fails with the built-in parts${difference}, so start with full-node.ts.`
  return { finding: { ...finding, cause: [attribution, finding.cause ?? []].flat().join(' ') } }
}

/** Says what the failure's main peer was doing, if it's a scripted one. */
function withAuditNote(finding: Finding, spec: RunSpec): Finding {
  const { audit } = fullNodeStages[spec.parameters!['stage'] as FullNodeStage]
  if (audit === undefined || finding.condition !== undefined) return finding
  const node = finding.property === findsPeers.title ? firstScriptedNode : finding.focus?.nodes?.[0]
  if (node === undefined) return finding
  const peer = audit.peers[node - firstScriptedNode]
  if (peer === undefined) return finding
  return { ...finding, cause: [`In this audit, node ${node} ${peer.summary}.`, finding.cause ?? []].flat().join(' ') }
}

function ownPartFiles(subject: Subject): string[] {
  const reply = subject.call('ownParts', [])
  const names: readonly unknown[] = reply.ok && Array.isArray(reply.value) ? reply.value : []
  return Object.entries(partFiles).flatMap(([name, file]) => (names.includes(name) ? file : []))
}
