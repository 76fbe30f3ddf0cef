/** Tests the practice site's build plugins for inlining assets, rendering READMEs, and bundling starters. */
import { expect, test } from 'vitest'
import { readManifests } from '../../../../cli/grading/lab/manifest.ts'
import type { Manifest } from '../../../../course/labs/manifest.ts'
import { onePagePlugin } from '../../../../apps/practice/build/one-page-plugin.ts'
import { readmePlugin, renderReadme } from '../../../../ui/labs/code/readme-plugin.ts'
import { dirWith } from '../../../cli/support/class.ts'
import { mockModules } from '../../../ui/support/mock-modules.ts'

const defaultOf = (code: string | undefined): unknown => JSON.parse(code!.replace('export default ', ''))

test('inlines the styles and, before any compressed data, the script, and escapes text that would close the script tag', () => {
  const links = '<a href="./index.html"><link href="./index.html">'
  const end = '<script type="application/gzip"></script></body>'
  const page = `${links}<script type="module" src="./a.js" defer></script><link rel="x" href="./a.css">${end}`
  const bundle = {
    'index.html': { type: 'asset' as const, source: page },
    'a-js': { type: 'asset' as const, source: 'not on the page' },
    'a.js': { type: 'chunk' as const, code: 'say("</SCRIPT><script><!-- $& <b>")' },
    'a.css': { type: 'asset' as const, source: 'b{}' },
  }
  onePagePlugin().generateBundle.handler({}, bundle)
  expect(Object.keys(bundle)).toEqual(['index.html', 'a-js'])
  expect(bundle['index.html'].source).toBe(
    String.raw`${links}<style>b{}</style><script type="module" async>say("\x3C/SCRIPT>\x3Cscript>\x3C!-- $& <b>")</script>${end}`,
  )
  // A worker bundle has no index.html.
  expect(() => onePagePlugin().generateBundle.handler({}, {})).not.toThrow()
})

const htmlOf = (text: string): string => renderReadme(text, 'labs/a')

test('escapes a README’s HTML, and leaves other files untouched', () => {
  expect(htmlOf('A <b>\n')).toBe('<p>A &lt;b&gt;</p>\n')
  expect(htmlOf('Text\n# A heading\n')).toContain('<h1>A heading</h1>')
  expect(readmePlugin().transform('# a', 'README.md.ts')).toBeUndefined()
})

test("the plugin replaces each supported command in a README's code blocks and inline code with an interactive control", () => {
  const block = ['npx peerlab lab watch a', 'npx peerlab lab reset a', '# npx peerlab run b', 'npx peerlab run "c"']
  const html = htmlOf(
    ['```', ...block, '```', 'Or `npx peerlab lab hint a` and `npx peerlab lab questions a`.'].join('\n'),
  )
  const targets = Array.from(html.matchAll(/(?:href|data-scenario)="([^"]*)"/g), ([, target]) => target)
  expect(targets).toEqual(['#check', 'c', '#tab-questions'])
  expect(html.match(/npx[^<]*/g)).toEqual(['npx peerlab lab reset a', 'npx peerlab run b'])
})

test('bundles the starter for every lab file, and fails the build if one is missing', async () => {
  let missing = ''
  mockModules({
    // The real implementation may spawn Git.
    '/course/labs/starter.ts': {
      findStarter: (_root: string, { id }: Manifest, file: string) => (id === missing ? undefined : `${id}/${file}`),
    },
  })
  const { startersPlugin } = await import('../../../../ui/labs/code/starters-plugin.ts')
  const plugin = startersPlugin()
  const id = plugin.resolveId('virtual:starters')!
  const expected = readManifests().map(({ id: lab, files }) => [
    lab,
    Object.fromEntries(files.map((file) => [file, `${lab}/${file}`])),
  ])
  expect(defaultOf(plugin.load(id))).toEqual(Object.fromEntries(expected))
  expect(plugin.resolveId('vue')).toBeUndefined()
  expect(plugin.load('virtual:starters')).toBeUndefined()
  missing = '00-hello'
  expect(() => plugin.load(id)).toThrow("Couldn't find the starter for labs/00-hello/hello.ts")
})

test("embeds a README's images, and turns links to its data into downloads", () => {
  const root = dirWith({
    'labs/a/my figure.svg': 'svg',
    'labs/a/README.md': '![](<my figure.svg>) [peers](peers.csv)',
    'labs/a/peers.csv': 'csv',
    'labs/a/manifest.json': '{ "tasks": [] }',
  })
  const { code } = readmePlugin().transform('', `${root}/labs/a/README.md`)
  expect(defaultOf(code).intro).toContain(`src="data:image/svg+xml;base64,${btoa('svg')}"`)
  expect(defaultOf(code).intro).toContain(`${btoa('csv')}" download="peers.csv"`)
})
