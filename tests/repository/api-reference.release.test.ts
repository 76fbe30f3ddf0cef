/** Checks that the API reference builds without warnings and loads no external resources. */
import { execFile } from 'node:child_process'
import { readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { promisify } from 'node:util'
import { beforeAll, describe, expect, test } from 'vitest'
import { createTempDir } from '../support/temp-dir.ts'

const root = path.join(import.meta.dirname, '..', '..')
const typedoc = path.join(root, 'node_modules', 'typedoc', 'bin', 'typedoc')
const out = createTempDir()

let output = ''
let pages: readonly { readonly name: string; readonly text: string }[] = []

beforeAll(async () => {
  // TypeDoc treats warnings as errors, so a warning rejects this promise with the details.
  const { stdout, stderr } = await promisify(execFile)(process.execPath, [typedoc, '--out', out], { cwd: root })
  output = stdout + stderr
  const names = readdirSync(out, { recursive: true, encoding: 'utf8' })
  pages = names
    .filter((name) => /\.(?:html|css|js)$/.test(name))
    .map((name) => ({ name, text: readFileSync(path.join(out, name), 'utf8') }))
}, 300_000)

describe('the API reference', () => {
  test('builds from the doc comments without warnings', () => {
    expect(output).not.toMatch(/warning|error/i)
    const names = pages.map(({ name }) => name.replaceAll(path.sep, '/'))
    expect(names).toEqual(expect.arrayContaining(['index.html', 'classes/Simulation.html', 'interfaces/Host.html']))
  })

  test("every class in the API reference is documented, and a protocol class uses its file's header comment", () => {
    const classes = pages.filter(({ name }) => /^classes[\\/]/.test(name))
    expect(classes.length).toBeGreaterThan(40)
    const comments = classes.map(({ name, text }) => {
      const [, comment = ''] = /<section class="tsd-panel tsd-comment">([^]*?)<\/section>/.exec(text) ?? []
      const [summary = ''] = comment.split('<div class="tsd-tag-import">')
      return { name, comment: summary.replace(/<[^>]*>/g, '').trim() }
    })
    // A class without its own comment inherits the generic one from the Protocol interface.
    const inherited = 'The event handlers that a protocol implements.'
    const undocumented = comments.filter(({ comment }) => comment === '' || comment.startsWith(inherited))
    expect(undocumented.map(({ name }) => name)).toEqual([])
    expect(comments.find(({ name }) => name.endsWith('Push.html'))!.comment).toMatch(/infect and die/)
  })

  test('the API reference lists the categories "Write a protocol" and "Write a scenario" first', () => {
    const list = pages.find(({ name }) => name === 'modules.html')!.text
    const entries = [
      'Write a protocol',
      'interfaces/Host.html',
      'Write a scenario',
      'functions/defineScenario.html',
    ].concat(['Run and observe', 'classes/Run.html', 'Protocols: @peerlab/engine/protocols', 'classes/Push.html'])
    // Skip the navigation menu, which contains the same names.
    const from = list.indexOf('id="write-a-protocol')
    const positions = entries.map((entry) => list.indexOf(entry, from))
    expect(positions).not.toContain(-1)
    expect(positions).toEqual(positions.toSorted((a, b) => a - b))
  })

  test('shows an import example for names outside the main entry point', () => {
    const page = (entry: string): string => pages.find(({ name }) => name === path.normalize(entry))!.text
    expect(page('classes/Push.html')).toContain("import { Push } from '@peerlab/engine/protocols'")
    expect(page('functions/diameterAtLeast.html')).toContain(
      "import { diameterAtLeast } from '@peerlab/engine/measures'",
    )
    expect(page('types/GossipValues.html')).toContain("import type { GossipValues } from '@peerlab/engine/scenarios'")
    expect(page('classes/Run.html')).not.toContain("from '@peerlab/engine/")
  })

  test('loads no external scripts, styles, fonts, images, or data', () => {
    const externalUrl = String.raw`\s*["'\`]?\s*(?:https?:)?//`
    const loads = new RegExp(
      [
        String.raw`<(?:script|img|iframe|source|video|audio|embed|object)\b[^>]*\b(?:src|srcset|data)=${externalUrl}`,
        String.raw`<link\b[^>]*\bhref=${externalUrl}`,
        String.raw`\burl\(${externalUrl}`,
        String.raw`@import${externalUrl}`,
        String.raw`\b(?:fetch|import|importScripts|WebSocket|EventSource|sendBeacon)\(${externalUrl}`,
      ].join('|'),
      'i',
    )
    expect(loads.test('<link rel="stylesheet" href="https://example.org/a.css"/>')).toBe(true)
    expect(loads.test("@import '//example.org/font.css'")).toBe(true)
    expect(pages.length).toBeGreaterThan(100)
    expect(pages.filter(({ text }) => loads.test(text)).map(({ name }) => name)).toEqual([])
  })
})
