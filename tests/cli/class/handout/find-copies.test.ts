import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { transformSync } from 'esbuild'
import { zipSync } from 'fflate'
import { expect, it } from 'vitest'
import { findCopies } from '../../../../cli/class/handout/find-copies.ts'
import { generateStarter } from '../../../../cli/labs/starter/generate-starter.ts'
import { withoutMarkers } from '../../../../cli/labs/starter/markers.ts'
import { projectRoot } from '../../../../cli/shared/project.ts'

const template = (path: string): string => readFileSync(join(projectRoot, 'cli/setup/init/new-module', path), 'utf8')
const marked = template('solutions/new-module/relay.ts')
const solution = withoutMarkers(marked)
const starter = generateStarter(marked, 'relay.ts')!

const leaksFrom = (source: string, content: string | Uint8Array): boolean =>
  findCopies({ solution: new Map([['relay.ts', source]]), starter: [starter] }, new Map([['file', content]])).isLeak

const tar = Buffer.concat([Buffer.alloc(257), Buffer.from('ustar'), Buffer.alloc(250), Buffer.from(solution)])

it.each([
  ['an exact copy', solution],
  ['a renamed copy', solution.replaceAll('subscriber', 'fan').replaceAll('message', 'm').replaceAll('Relay', 'Hub')],
  ['a copy with semicolons and double quotes', transformSync(solution, { loader: 'ts' }).code],
  ['a Markdown code block', `It's \`short\`, and it's here:\n\n\`\`\`ts\n${solution}\`\`\`\n`],
  ['a commented-out copy', starter + solution.replace(/^/gm, '// ')],
  ['an HTML block', `<pre><code>${solution.replaceAll('<', '&lt;').replaceAll('>', '&gt;')}</code></pre>`],
  ['a UTF-16 file', Buffer.from(`\uFEFF${solution}`, 'utf16le')],
  ['a UTF-16 file without a byte order mark', Buffer.from(solution, 'utf16le')],
  ['a source map', JSON.stringify({ version: 3, sourcesContent: [solution] })],
  ['a tarball', gzipSync(tar)],
  ['a ZIP file', zipSync({ 'relay.ts': Buffer.from(solution) })],
])('finds a solution in %s, whether or not the solution has markers', (_, content) => {
  expect([leaksFrom(marked, content), leaksFrom(solution, content)]).toEqual([true, true])
})

it.each([
  ['the starter', starter],
  ["a scenario's other protocols", template('scenarios/new-module.ts')],
  ['the checks', template('labs/new-module/contract/index.ts')],
  ['one line on a slide', 'for (const subscriber of this.#subscribers) this.#host.send(subscriber, message)'],
])('finds no leak in %s', (_, content) => {
  expect(leaksFrom(marked, content)).toBe(false)
})
