/** What the build of the practice site makes of its page, and of the READMEs and starters of the labs. */
import { expect, test } from 'vitest'
import { readManifests } from '../../../cli/grading/lab/manifest.ts'
import type { Manifest } from '../../../course/labs/manifest.ts'
import { onePagePlugin } from '../../../slides/practice/one-page-plugin.ts'
import { readmePlugin } from '../../../slides/practice/readme-plugin.ts'
import { mockModules } from '../support/mock-modules.ts'

const defaultOf = (code: string | undefined): unknown => JSON.parse(code!.replace('export default ', ''))

test('one page holds its script and its styles, and no text in the script can end it', () => {
  const page =
    '<a href="./index.html"><link href="./index.html"><script type="module" src="./a.js" defer></script><link rel="x" href="./a.css">'
  const bundle = {
    'index.html': { type: 'asset' as const, source: page },
    'a-js': { type: 'asset' as const, source: 'not on the page' },
    'a.js': { type: 'chunk' as const, code: 'say("</SCRIPT><script><!-- $& <b>")' },
    'a.css': { type: 'asset' as const, source: 'b{}' },
  }
  onePagePlugin().generateBundle({}, bundle)
  expect(Object.keys(bundle)).toEqual(['index.html', 'a-js'])
  expect(bundle['index.html'].source).toBe(
    String.raw`<a href="./index.html"><link href="./index.html"><script type="module">say("\x3C/SCRIPT>\x3Cscript>\x3C!-- $& <b>")</script><style>b{}</style>`,
  )
  // The build of a worker has no page.
  expect(() => onePagePlugin().generateBundle({}, {})).not.toThrow()
})

const htmlOf = (text: string): string => defaultOf(readmePlugin().transform(text, 'labs/a/README.md')?.code) as string

test('a README loses its title and runs no HTML, and other files stay as they are', () => {
  expect(htmlOf('# The title\nA <b>\n')).toBe('<p>A &lt;b&gt;</p>\n')
  expect(htmlOf('Text\n# A heading\n')).toContain('<h1>A heading</h1>')
  expect(readmePlugin().transform('# a', 'README.md.ts')).toBeUndefined()
})

test('each command in a README that the page can do gets a button, in a block and in a sentence', () => {
  const block = ['npx peerlab lab watch a', 'npx peerlab lab reset a', '# npx peerlab run b', 'npx peerlab run "c"']
  const html = htmlOf(
    ['```', ...block, '```', 'Or `npx peerlab lab hint a` and `npx peerlab lab questions a`.'].join('\n'),
  )
  expect(
    Array.from(html.matchAll(/<button [^>]*data-command="(?:npx peerlab )?([^"]*)"/g), ([, command]) => command),
  ).toEqual([...['lab watch a', 'run &quot;c&quot;', 'lab hint a', 'lab questions a']])
  expect(html).toMatch(/^<pre><code>npx peerlab lab watch a\n[^]*<code>npx peerlab lab hint a<\/code>/)
})

test('the site has the starter of every file of every lab, and is not built without one', async () => {
  let missing = ''
  mockModules({
    // The real one may ask git.
    '/course/labs/starter.ts': {
      findStarter: (_root: string, { id }: Manifest, file: string) => (id === missing ? undefined : `${id}/${file}`),
    },
  })
  const { startersPlugin } = await import('../../../slides/practice/starters-plugin.ts')
  const plugin = startersPlugin()
  const id = plugin.resolveId('virtual:starters')!
  const wanted = readManifests().map(({ id: lab, files }) => [
    lab,
    Object.fromEntries(files.map((file) => [file, `${lab}/${file}`])),
  ])
  expect(defaultOf(plugin.load(id))).toEqual(Object.fromEntries(wanted))
  expect(plugin.resolveId('vue')).toBeUndefined()
  expect(plugin.load('virtual:starters')).toBeUndefined()
  missing = '00-hello'
  expect(() => plugin.load(id)).toThrow('does not have the starter of labs/00-hello/hello.ts')
})
