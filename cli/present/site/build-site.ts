/**
 * `npm run build`: writes the decks, playground, glossary, labs, and API reference to slides/dist as a static site.
 *
 *     npm run build -- --site-url https://example.org/peerlab/  the site's public URL, for link previews and the sitemap
 *     npm run build -- --repository https://example.org/repo    the source that the footer links to
 *     npm run build -- --with-notes                             publish the speaker notes at /presenter
 *     npm run build -- --no-answers                             leave the answers out of the labs' hints
 */
import { execFileSync } from 'node:child_process'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { publishSite } from '../build/publish-site.ts'
import { createContext } from '../../shared/context.ts'
import { checkOptionsKeptByNpm } from '../../shared/npm-options.ts'
import { printFailure } from '../../shared/print-failure.ts'
import { projectRoot } from '../../shared/project.ts'
import { addCoursePages } from './course-pages.ts'

const context = createContext([])
const typedoc = join(projectRoot, 'node_modules/typedoc/bin/typedoc')
const siteDir = join(projectRoot, 'slides', 'dist')
const options = {
  'allow-solutions': { type: 'boolean' },
  answers: { type: 'boolean' },
  'site-url': { type: 'string' },
  repository: { type: 'string' },
  'with-notes': { type: 'boolean', default: false },
} as const

async function buildSite(): Promise<void> {
  const flags = Object.entries(options).map(([name, { type }]) => (type === 'string' ? `--${name} <url>` : `--${name}`))
  checkOptionsKeptByNpm(
    context,
    ['node', 'cli/present/site/build-site.ts', ...process.argv.slice(2)],
    [...flags, '--no-answers'],
  )
  const { values } = parseArgs({ allowNegative: true, options })
  const { 'with-notes': withNotes, 'site-url': address, repository } = values
  await publishSite(context, {
    address,
    repository,
    siteDir,
    withNotes,
    answers: values.answers,
    allowSolutions: values['allow-solutions'],
    extraSteps: [
      {
        title: 'Recording the demos',
        run: (dir, courseDir) => run(join(courseDir, 'recording/write-recordings.ts'), dir),
      },
      {
        title: 'Building the API reference',
        run: (dir) => run(typedoc, '--logLevel', 'Warn', '--out', join(dir, 'api')),
      },
      { title: 'Finishing the site', run: addCoursePages },
    ],
  })
}

function run(program: string, ...args: readonly string[]): void {
  execFileSync(process.execPath, [program, ...args], { cwd: projectRoot, stdio: 'inherit' })
}

try {
  await buildSite()
} catch (error) {
  process.exitCode = await printFailure(error, context)
}
