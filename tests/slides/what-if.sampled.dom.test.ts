/** Performs each action that a phone offers, in every demo that invites the audience, and checks the resulting picture. */
import { globSync, readFileSync } from 'node:fs'
import { findScenario } from '@peerlab/engine'
import { parse } from '@slidev/parser'
import { mount } from '@vue/test-utils'
import { describe, expect, test, vi } from 'vitest'
import { resolveBeats, runKey } from '../../recording/beats.ts'
import { extractDemos } from '../../recording/extract-demos.ts'
import { record } from '../../recording/record.ts'
import { Recording } from '../../recording/recording.ts'
import { toneName } from '../../recording/tones.ts'
import { forgeryTargets } from '../../ui/demo/presented/use-phone-nodes.ts'
import { chooseView } from '../../ui/demo/use-views.ts'
import { describeWhatIf } from '../../ui/demo/what-if.ts'
import { withoutUserActions, withUserAction } from '../../ui/player/user-actions.ts'
import NodeTags from '../../ui/views/network/NodeTags.vue'
import { sample } from '../support/sample.ts'
import { mockSize, settle } from '../ui/support/page.ts'
import { pausedPlayer } from '../ui/support/paused-player.ts'

// Without a palette, the network view lays out its nodes but paints nothing.
vi.mock('../../ui/views/network/read-palette.ts', () => ({ readPalette: () => undefined }))

const views = Object.assign(
  {},
  ...Object.values(import.meta.glob('../../slides/*/views/index.ts', { eager: true, import: 'views' })),
)

/** Each distinct picture in which the audience can act. */
const pictures = new Map()
for (const path of globSync('slides/*/slides.md').sort()) {
  for (const { content, frontmatter } of (await parse(readFileSync(path, 'utf8'), path)).slides) {
    if (!/<Demo\s/.test(content)) continue
    for (const { storyboard, specs, view: slideView } of await extractDemos(content, path)) {
      const beats = storyboard ? resolveBeats(storyboard.initial, storyboard.beats) : [{ spec: specs[0] }]
      for (const [i, { spec, view: id = slideView, viewProps, closeUp }] of beats.entries()) {
        const view = chooseView(views[spec.scenario], id)
        if (closeUp || storyboard?.chart || !view.showsTags) continue
        pictures.set(runKey(spec) + view.id, { name: `${frontmatter.id}, beat ${i + 1}`, spec, view, viewProps })
      }
    }
  }
}

const tonesAt = ({ scenario }, recording, time) =>
  Array.from(recording.statesAt(time), (state) => toneName(findScenario(scenario).states[state].tone))
const nodesWith = (tone, tones) => [...tones.keys()].filter((node) => tones[node] === tone)

function everSpecial({ scenario }, { data: { changes } }) {
  const { states } = findScenario(scenario)
  return [...new Set(changes.node.filter((_, i) => toneName(states[changes.state[i]].tone) === 'special'))]
}

function perform(spec, playhead, ...actions) {
  const run = actions.reduce((run, action) => withUserAction(spec, run, playhead, ...action).spec, spec)
  const recording = new Recording(record(run))
  return { run, recording, tones: tonesAt(run, recording, Infinity), caption: describeWhatIf(spec, run, []) }
}

const sampled = ['hook, beat 2', 'nearby-only, beat 2', 'one-bootnode, beat 3', 'ttl, beat 2', 'mesh-failure, beat 4']

describe.each(sample([...pictures.values()], ({ name }) => sampled.includes(name)))('$name', (picture) => {
  const { spec, view, viewProps } = picture
  const original = new Recording(record(spec))
  const { size, end, packets } = original.data
  const received = Array.from({ length: size }, (_, node) => packets.to.filter((to) => to === node).length)
  const crashed = nodesWith('dead', tonesAt(spec, original, end))
  const special = [everSpecial(spec, original)[0], crashed[0], received.indexOf(Math.max(...received))]
  const { click, doubleClick } = findScenario(spec.scenario).presentation

  /** The first, last, and special nodes, before and after the beat, if their phones offer the action. */
  const cases = (action) =>
    [0, end].flatMap((playhead) =>
      [...new Set([0, size - 1, ...special.filter((node) => node !== undefined)])]
        .map((node) => ({ node, playhead, down: nodesWith('dead', tonesAt(spec, original, playhead)) }))
        .filter(({ node, down }) => down.includes(node) === (action === 'restart'))
        .filter(() => [click, doubleClick, 'restart', 'inject'].includes(action)),
    )

  /** Returns where the view draws a node in the run's last frame. */
  async function placeOf(node, run, recording) {
    mockSize(560, 440)
    const player = { ...pausedPlayer(run, recording, recording.data.end), original: { value: original } }
    const page = mount(view.component, { props: { ...viewProps, player, active: false } })
    await settle()
    const { x, y } = page.getComponent(NodeTags).props('places')
    page.unmount()
    return [x[node], y[node]]
  }

  test.each(cases('publish'))(
    'node $node is the only publisher if it publishes at $playhead ms',
    ({ node, playhead }) => {
      const { run, recording, tones, caption } = perform(spec, playhead, ['publish', { node }])
      expect(everSpecial(run, recording)).toEqual([node])
      expect(nodesWith('special', tones)).toEqual([node])
      expect(recording.data.packets.from.includes(node)).toBe(true)
      expect(caption).toBe(`node ${node}: ${findScenario(spec.scenario).actions.publish.label}`)
      expect(runKey(withoutUserActions(spec, run))).toBe(runKey(spec))
    },
  )

  test.each(cases('crash'))(
    'node $node crashes alone and in place at $playhead ms',
    async ({ node, playhead, down }) => {
      const { run, recording, tones, caption } = perform(spec, playhead, ['crash', { node }])
      expect(new Set(nodesWith('dead', tones))).toEqual(new Set([...down, node]))
      expect(everSpecial(run, recording)).toEqual(everSpecial(spec, original))
      expect(caption).toBe(`node ${node} crashed`)
      // The rings place a peer by the hops that the rumor took to it, which only a crash after the run leaves as they are.
      const moves = view.id === 'hops' && playhead === 0 && !everSpecial(spec, original).includes(node)
      const expected = moves ? [expect.any(Number), expect.any(Number)] : await placeOf(node, spec, original)
      expect(await placeOf(node, run, recording)).toEqual(expected)
    },
  )

  test.each(cases('restart'))('node $node restarts alone at $playhead ms', ({ node, playhead, down }) => {
    const { tones, caption } = perform(spec, playhead, ['restart', { node }])
    expect(nodesWith('dead', tones)).toEqual(down.filter((each) => each !== node))
    expect(caption).toBe(`node ${node} restarted`)
  })

  test.each(cases('isolate'))(
    'node $node gets no push once it cuts its links at $playhead ms',
    ({ node, playhead }) => {
      const publisher = (node + 1) % size
      expect(perform(spec, playhead, ['isolate', { node }]).tones[node]).not.toBe('good')
      const { run } = perform(spec, playhead, ['publish', { node: publisher }])
      const isolated = new Recording(record(withUserAction(spec, run, end, 'isolate', { node }).spec))
      const tones = tonesAt(spec, isolated, Infinity)
      expect(tones[node]).not.toBe('good')
      expect(nodesWith('special', tones)).toEqual([publisher])
    },
  )

  test.each(cases('inject'))('node $node sends forged messages at $playhead ms', ({ node, playhead, down }) => {
    const targets = forgeryTargets(original.data, node)
    const forgeries = targets.map((to) => ['inject', { from: node, to, message: { type: 'forged' } }])
    const { recording, tones, caption } = perform(spec, playhead, ...forgeries)
    const { packets, messageTypes } = recording.data
    expect(targets).not.toEqual([])
    expect(new Set(packets.to.filter((_, i) => messageTypes[packets.type[i]] === 'forged'))).toEqual(new Set(targets))
    expect(nodesWith('dead', tones)).toEqual(down)
    expect(caption).toBe(`node ${node} sent forged messages`)
  })
})
