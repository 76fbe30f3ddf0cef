/** Makes random edits with the keyboard and the pointer, and compares the editor with a model after each one. */
import { mount } from '@vue/test-utils'
import { expect, test } from 'vitest'
import { ref } from 'vue'
import { defaultFanout, drawnProtocols, readDrawnRun } from '../../../recording/drawn-run.ts'
import { record } from '../../../recording/record.ts'
import { fromPaths } from '../../../ui/drawing/presets.ts'
import { writeTag } from '../../../ui/drawing/write-source.ts'
import { cases, fc } from '../../support/fast-check.ts'
import { mockModules } from '../support/mock-modules.ts'
import { attributesOf, click, settle, textOf } from '../support/page.ts'

// oxfmt-ignore
const start = { ...fromPaths([[0, 0], [100, 0], [200, 0], [300, 0]], 'abca cd'), crashed: ['b'] }

/** The drawings that Undo can return to, ending with the current one. */
let history
let page
let editor
let gestures

const current = () => history.at(-1)
const edit = (changes) => history.push({ ...current(), ...changes })
const without = (names, name) => names.filter((each) => each !== name)
const joins = (link, a, b) => link.includes(a) && link.includes(b)
const isLinked = (a, b) => current().links.some((link) => joins(link, a, b))
const pointer = (type, { x, y }) => page.get('.paper').trigger(type, { clientX: x, clientY: y, button: 0 })
const press = (node, key, options = {}) =>
  page.findAll('circle[role=button]')[current().nodes.indexOf(node)].trigger('keydown', { key, ...options })

async function useTool(tool, ...nodes) {
  await click(page, tool)
  for (const node of nodes) await press(node, 'Enter')
}

/** Each step but the first four gets two random nodes, which may be the same one. */
const steps = {
  async undo() {
    await click(page, 'Undo')
    if (history.length > 1) history.pop()
  },
  async startOver() {
    await click(page, 'Start over')
    history = [start]
  },
  async add() {
    const { nodes, publisher } = current()
    const name = Array.from('abcdefghijklmnopqrstuvwxyz').find((each) => !nodes.some((node) => node.name === each))
    const x = 100 * history.length
    await useTool('Add node')
    gestures.onTap({ x: x + 0.4, y: -20_000 })
    edit({ nodes: [...nodes, { name, x, y: -9999 }], publisher: publisher ?? name })
  },
  async switchProtocol() {
    const protocol = current().protocol === 'flooding' ? drawnProtocols[1 + (history.length % 3)] : 'flooding'
    await page.get('.is-protocol select').setValue(protocol)
    edit({ protocol })
  },
  async erase(node) {
    await (history.length % 2 ? useTool('Erase', node) : press(node, 'Delete'))
    const nodes = without(current().nodes, node)
    const crashed = without(current().crashed, node.name)
    const names = nodes.map(({ name }) => name)
    const heirs = [current().publisher, ...names.filter((name) => !crashed.includes(name)), ...names]
    const links = current().links.filter((link) => !link.includes(node.name))
    edit({ nodes, links, crashed, publisher: without(heirs, node.name)[0] })
  },
  async crash(node) {
    await useTool('Crash', node)
    const { crashed } = current()
    edit({ crashed: crashed.includes(node.name) ? without(crashed, node.name) : [...crashed, node.name] })
  },
  async publish(node) {
    await useTool('Publish', node)
    edit({ publisher: node.name, crashed: without(current().crashed, node.name) })
  },
  async move(node) {
    await press(node, 'ArrowDown', { shiftKey: true })
    edit({ nodes: current().nodes.map((each) => (each === node ? { ...node, y: node.y + 20 } : each)) })
  },
  async toggleLink(node, other) {
    await useTool('Link', node, other)
    const a = node.name
    const b = other.name
    const { links } = current()
    if (a !== b) edit({ links: isLinked(a, b) ? links.filter((link) => !joins(link, a, b)) : [...links, [a, b]] })
  },
  async dragLink(node, other) {
    await useTool('Link')
    await pointer('pointerdown', node)
    // The keys still work during a drag.
    const isInterrupted = history.length % 2 === 0
    if (isInterrupted) await steps.erase(node)
    await pointer(node === other ? 'pointercancel' : 'pointerup', other)
    if (!isInterrupted && node !== other && !isLinked(node.name, other.name))
      edit({ links: [...current().links, [node.name, other.name]] })
  },
}

/** Works out a flood without the simulator. */
function expectFlood({ nodes, links, crashed, publisher }) {
  const neighborsOf = (name) => links.flatMap((link) => (link.includes(name) ? without(link, name) : []))
  const reached = new Set(crashed.includes(publisher) ? [] : [publisher])
  for (const name of reached) for (const peer of neighborsOf(name)) if (!crashed.includes(peer)) reached.add(peer)
  const labels = nodes.map(({ name }) => {
    const state = crashed.includes(name) ? 'down' : reached.has(name) ? 'reached' : 'not reached'
    const linked = neighborsOf(name).length > 0 ? `Linked to ${neighborsOf(name).join(', ')}` : 'No links'
    return `${name}, ${name === publisher ? 'publisher, ' : ''}${state}. ${linked}.`
  })
  expect(attributesOf(page, 'circle[role=button]', 'aria-label')).toEqual(labels)
  // Each link outside a spanning tree carries two duplicates.
  const usedLinks = links.filter((link) => link.every((name) => reached.has(name)))
  const duplicates = 2 * (usedLinks.length - Math.max(0, reached.size - 1))
  const row = textOf({ element: page.get('[aria-current=true]').element.closest('tr') })
  expect(row).toMatch(new RegExp(` ${reached.size} of ${nodes.length - crashed.length} ${duplicates}$`))
}

function expectModel() {
  const run = current()
  expect(editor.run.value).toEqual(run)
  expect(editor.canUndo.value).toBe(history.length > 1)
  if (run.nodes.length < 2) return expect(textOf(page.get('.headline'))).toBe('Add two nodes, and link them')
  const crashed = run.nodes.map(({ name }) => name).filter((name) => run.crashed.includes(name))
  expect(readDrawnRun(writeTag(run).split('"')[1])).toEqual({ ...run, crashed, fanout: defaultFanout })
  if (run.protocol === 'flooding') expectFlood(run)
}

test('after any edits, the drawing is valid, its result is current, its link round-trips, and Undo restores it', async () => {
  class RunClient {
    run = async (spec) => record({ ...spec, lab: undefined })
    dispose() {}
  }
  function useSurface(_element, _nodes, handlers) {
    gestures = handlers
    return { size: ref({ width: 720, height: 400 }), view: ref({ center: { x: 0, y: 0 }, scale: 1, radius: 9 }) }
  }
  mockModules({
    '/ui/player/run-client.ts': { RunClient, Superseded: class extends Error {} },
    '/ui/labs/code/browser-runs.ts': {},
    '/ui/drawing/use-surface.ts': { useSurface },
  })
  const { default: DrawingEditor } = await import('../../../ui/drawing/DrawingEditor.vue')
  const { default: DrawingFigure } = await import('../../../ui/drawing/DrawingFigure.vue')
  const names = [...Object.keys(steps), 'undo']
  const actions = fc.array(fc.tuple(fc.constantFrom(...names), fc.nat(9), fc.nat(9)), { maxLength: 20, size: 'max' })

  const property = fc.property(actions, async (chosen) => {
    history = [start]
    page = mount(DrawingFigure, { props: { run: start, isActive: false } })
    editor = page.getComponent(DrawingEditor).props('editor')
    page.get('.paper').element.setPointerCapture = () => {}
    for (const [name, ...indexes] of chosen) {
      const { nodes } = current()
      if (nodes.length > 0 || steps[name].length === 0)
        await steps[name](...indexes.map((i) => nodes[i % nodes.length]))
      await settle()
      expectModel()
    }
    page.unmount()
  })
  await fc.assert(property, cases(20))
})
