/**
 * `npm run build`: decks, playground, glossary, labs and API reference as files for any web server, in slides/dist.
 *
 *     npm run build -- --address https://example.org/peerlab/   where the site will be, for previews of links to it
 *     npm run build -- --with-notes                             for everybody who opens /presenter
 */
import { execFileSync } from 'node:child_process'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { publishSite } from '../build/publish-site.ts'
import { createContext } from '../../shared/context.ts'
import { WrongUse } from '../../shared/failure.ts'
import { printFailure } from '../../shared/print-failure.ts'
import { projectRoot } from '../../shared/project.ts'
import { addCoursePages } from './course-pages.ts'

const context = createContext([])

async function buildSite(): Promise<void> {
  const { address, 'with-notes': withNotes } = readOptions()
  await publishSite(context, {
    siteDir: join(projectRoot, 'slides', 'dist'),
    withNotes,
    async extend(dir) {
      run('recording/write-recordings.ts', dir)
      run('node_modules/typedoc/bin/typedoc', '--logLevel', 'Warn', '--out', join(dir, 'api'))
      await addCoursePages(dir, address)
    },
  })
  if (address === undefined) context.out.line('For previews of links to it, say where it will be: --address <url>')
}

function readOptions(): { readonly address: string | undefined; readonly 'with-notes': boolean } {
  const { values } = parseArgs({
    options: { address: { type: 'string' }, 'with-notes': { type: 'boolean', default: false } },
  })
  const { address } = values
  if (address === undefined) return { ...values, address }
  if (!/^https?:\/\//.test(address) || !URL.canParse(address))
    throw new WrongUse(`--address cannot be "${address}".`, 'For example: --address https://example.org/peerlab/')
  return { ...values, address: new URL(address).href.replace(/\/?$/, '/') }
}

function run(program: string, ...args: readonly string[]): void {
  execFileSync(process.execPath, [join(projectRoot, program), ...args], { cwd: projectRoot, stdio: 'inherit' })
}

try {
  await buildSite()
} catch (error) {
  process.exitCode = await printFailure(error, context)
}
