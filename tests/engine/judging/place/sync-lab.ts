import {
  act,
  applyMistake,
  firstFinding,
  gather,
  describeRow,
  sequenceRows,
  type Property,
} from '@peerlab/engine/judging'
import { recorderFor } from '../diagram/hello-lab.ts'

/** A node announces each block, and its neighbors request it until they have it. */
const sync = `({ Lab: class Lab {
  have = new Set()
  asked = new Map()
  constructor(host) { this.host = host }
  onCommand({ id }) { this.add(id) }
  onMessage(from, { type, block }) {
    if (type === 'request' && this.have.has(block)) this.host.send(from, { type: 'body', block })
    if (type === 'body' && !this.have.has(block)) this.add(block)
    if (type === 'announce' && !this.have.has(block) && !this.asked.has(block)) this.ask(block, from)
  }
  onTimer(name, block) {
    if (this.asked.has(block)) this.ask(block, this.asked.get(block))
  }
  ask(block, peer) {
    this.asked.set(block, peer)
    this.host.send(peer, { type: 'request', block })
    this.host.setTimer('ask/' + block, 1000, block)
  }
  add(block) {
    this.have.add(block)
    this.asked.delete(block)
    this.host.report('imported', { block })
    for (const peer of Array.from(this.host.neighbors)) this.host.send(peer, { type: 'announce', block })
  }
} })`

/** A node sends a block only after all of its neighbors have voted for it. */
export const vote = `({ Lab: class Lab {
  votes = new Map()
  constructor(host) { this.host = host }
  onCommand({ id }) { this.sendAll({ type: 'prepare', block: id }) }
  onMessage(from, { type, block }) {
    if (type === 'prepare') this.host.send(from, { type: 'vote', block })
    if (type === 'body') this.host.report('imported', { block })
    if (type !== 'vote') return
    this.votes.set(block, [...(this.votes.get(block) ?? []), from])
    if (this.votes.get(block).length === 2) this.sendAll({ type: 'body', block })
  }
  sendAll(message) {
    for (const peer of Array.from(this.host.neighbors)) this.host.send(peer, message)
  }
} })`

export const drop = (from: number, to: number, type: string, nth = 1) => act(0, 'drop-packet', { from, to, type, nth })

/** In a ring of six, node 0 publishes blocks m0 and m1. Returns the failure as the lines that a student reads. */
export async function describeFailure(property: Property, { changes = [], actions = [], code = sync }) {
  const source = applyMistake(code, { name: 'test', changes })
  const recorder = recorderFor(source)
  const published = [100, 200].map((time) => act(time, 'publish', { node: 0 }))
  const parameters = { size: 6, topology: 'ring', degree: 2, rumors: 0, duration: 5000 }
  const spec = {
    scenario: 'gossip',
    seed: 1,
    parameters,
    actions: [...actions, ...published].sort((a, b) => a.time - b.time),
  }
  const finding = firstFinding(gather(spec, await recorder.subject(), 'Lab'), [property])!
  const { note, earlier, figure, state, code: mark } = (await recorder.annotate(finding, { 'lab.ts': source })).diagram!
  const rows = figure?.kind === 'sequence' ? sequenceRows(figure).map((row, i) => describeRow(figure, row, i)) : []
  const fields = (state?.rows ?? []).map((row) => Object.values(row).filter(Boolean).join(' '))
  const line = mark && `> ${source.split('\n')[mark.line - 1]!.trim()}`
  return [note, earlier?.text, ...rows, ...fields, line]
    .filter(Boolean)
    .join('\n')
    .replace(/, after \d+ \w+ events?/g, '')
}
