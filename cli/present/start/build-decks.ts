import { spawn } from 'node:child_process'
import { cpSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { cachedBuild, buildDirOf, type BuildTarget } from '../../shared/build-cache.ts'
import type { Context } from '../../shared/context.ts'
import { assertBuildablePath } from '../../shared/check-folder.ts'
import { assertKnownDemos } from '../course-tree/check-decks.ts'
import { addedModules, courseContents, hasAddedContents, isAdded } from '../../shared/course-contents.ts'
import { missingPackageError } from '../../shared/failure.ts'
import { isInstalled, projectRoot, workspaceRoot } from '../../shared/project.ts'
import { findPackage, hasBuildTools } from '../course-tree/build-tools.ts'
import { assertScenariosLoad } from '../course-tree/check-scenarios.ts'
import { courseFiles, type CourseFiles } from '../course-tree/course-files.ts'
import { assembleCourse, digestOfFiles } from '../course-tree/course-tree.ts'
import { readCourse } from '../plan/read-course.ts'
import { explainFailure } from './explain-failure.ts'

interface Part extends BuildTarget {
  /** Shown while the user waits. The time estimate is for two cores. */
  readonly description: string
  /** The build tool. The output directory is appended to `args`. */
  readonly program: readonly [packageName: string, path: string]
  readonly args: readonly string[]
  /** The base build. This target copies that build and adds its own output in a subdirectory. */
  readonly addsTo?: { readonly part: Part; readonly subdirectory: string }
  /** True if the output is the same whichever modules the course has. */
  readonly ignoresModules?: boolean
}

export interface BuildOptions {
  /** Whether Peerlab's own modules are enough. That build is ready at once in an installed package. */
  readonly builtInOnly?: boolean | undefined
  /** Replaces the status message if a build is needed. Unlike the default, it's also printed when output is piped. */
  readonly buildMessage?: string | undefined
}

/** Students' files in `labs/` aren't build inputs, because the server reads them on demand. */
const labSources = ['manifest.json', 'README.md', 'tasks.md', 'contract']
const labs = readdirSync(join(projectRoot, 'labs')).flatMap((lab) => labSources.map((name) => `labs/${lab}/${name}`))
const commonSources = ['shared', 'stage/protocol', 'package-lock.json']
const shared = [
  'engine',
  'compiler',
  'course',
  'network',
  'recording',
  'ui',
  'slides',
  'apps',
  ...commonSources,
  ...labs,
]

const decks: Part = {
  name: 'decks',
  description: 'the slides (about 30 seconds)',
  sources: shared,
  program: ['@slidev/cli', 'bin/slidev.mjs'],
  args: ['build', 'course.md', '--base', './', '--router-mode', 'hash', '--out'],
}
const practice: Part = {
  name: 'practice',
  description: 'the practice site (about 10 seconds)',
  sources: shared,
  program: ['vite', 'bin/vite.js'],
  args: ['build', '../apps/practice', '--emptyOutDir', '--outDir'],
}
const book: Part = {
  name: 'book',
  description: 'the book (about a minute)',
  sources: shared,
  program: ['vite', 'bin/vite.js'],
  args: ['build', '../apps/book', '--emptyOutDir', '--outDir'],
}
const read: Part = {
  name: 'read',
  description: 'the manual (a few seconds)',
  sources: [...shared, 'docs', 'README.md', 'CONTRIBUTING.md', 'CHANGELOG.md', 'LICENSE', 'tests/new-module'],
  program: ['vite', 'bin/vite.js'],
  args: ['build', '../apps/book/manual', '--emptyOutDir', '--outDir'],
  addsTo: { part: book, subdirectory: 'manual' },
  ignoresModules: true,
}
const phone: Part = {
  name: 'phone',
  description: 'the audience page (a few seconds)',
  sources: ['apps/phone', 'ui/room', 'ui/styles', 'ui/page', ...commonSources],
  program: ['vite', 'bin/vite.js'],
  args: ['build', '../apps/phone', '--emptyOutDir', '--outDir'],
  ignoresModules: true,
}
const demos: Part = {
  name: 'demos',
  description: 'the embeddable demos (about 10 seconds)',
  sources: shared,
  program: ['vite', 'bin/vite.js'],
  args: ['build', '../apps/embed', '--emptyOutDir', '--outDir'],
}

/** The directory for the current build of the built-in decks, which may not exist yet. */
export const decksFolder = (): string => buildDirOf(decks)

export const phoneFolder = (): string => buildDirOf(phone)

/**
 * Returns the directory with an up-to-date build of the decks. Like the functions below, it builds on demand, and it
 * includes the modules of packages and the workspace if the build tools are installed.
 */
export const builtDecks = (context: Context, options?: BuildOptions): Promise<string> => built(decks, context, options)

export const builtPractice = (context: Context, options?: BuildOptions): Promise<string> =>
  built(practice, context, options)

/** Returns the directory that contains the built book, with the manual in `manual/`. */
export const builtBook = (context: Context, options?: BuildOptions): Promise<string> => built(read, context, options)

export const builtPhonePage = (context: Context): Promise<string> => ensureBuilt(phone, context, undefined)

export const builtDemos = (context: Context, options?: BuildOptions): Promise<string> => built(demos, context, options)

async function built(
  part: Part,
  context: Context,
  { builtInOnly = false, buildMessage }: BuildOptions = {},
): Promise<string> {
  // Peerlab's own build would pick up parts of an author's module that is inside a clone.
  const isMixed = addedModules().some(({ root }) => root === projectRoot)
  const needsTree = (!builtInOnly || isMixed) && hasAddedContents() && hasBuildTools()
  return await ensureBuilt(part, context, needsTree ? courseFiles() : undefined, buildMessage)
}

/** Several requests can wait for the same build, but we only print its status message once. */
const announced = new Set<Part>()

/** @param files the sources of the course tree, or undefined to build Peerlab's own sources in place */
async function ensureBuilt(
  part: Part,
  context: Context,
  files: CourseFiles | undefined,
  buildMessage?: string,
): Promise<string> {
  const { err } = context
  const { addsTo, ignoresModules = false } = part
  // An installed package ships only the combined output.
  const isShipped = isInstalled && files === undefined
  const base = addsTo === undefined || isShipped ? undefined : await ensureBuilt(addsTo.part, context, files)
  const make = async (folder: string): Promise<void> => {
    if (base !== undefined) cpSync(base, folder, { recursive: true })
    const subdirectory = addsTo?.subdirectory ?? ''
    const outDir = join(folder, subdirectory)
    if (ignoresModules && isInstalled) return cpSync(join(buildDirOf(part), subdirectory), outDir, { recursive: true })
    if (!ignoresModules)
      assertKnownDemos(courseContents().modules.filter((each) => files !== undefined || !isAdded(each)))
    if (files !== undefined && !ignoresModules) await assertScenariosLoad()
    await build(part, files === undefined || ignoresModules ? projectRoot : assembleCourse(files), outDir)
    compress(outDir)
  }
  const cache = files && { dir: join(workspaceRoot, '.peerlab', 'builds'), digest: digestOfFiles(files) }
  return await cachedBuild({ ...part, ...(cache && { cache }) }, make, () => {
    const isWanted = buildMessage !== undefined || err.isTerminal || process.env['npm_lifecycle_event'] === 'start'
    if (announced.has(part) || !isWanted) return
    announced.add(part)
    err.line(buildMessage ?? `Building ${part.description}. Peerlab reuses the result until the sources change.`)
  })
}

async function build({ name, program: [packageName, path], args }: Part, root: string, folder: string): Promise<void> {
  assertBuildablePath(root)
  mkdirSync(dirname(folder), { recursive: true })
  const tool = findPackage(packageName)
  if (tool === undefined) throw missingPackageError(`Cannot find package '${packageName}'`)
  await runBuilder(
    `the ${name}`,
    [join(tool, path), ...args, folder],
    join(root, 'slides'),
    (slide) => readCourse()[slide - 1]?.number ?? slide,
  )
}

/**
 * Runs a Slidev or Vite build. If it fails, throws an error that quotes the relevant output.
 *
 * @param target completes the message `Couldn't build ….`
 */
export async function runBuilder(
  target: string,
  program: readonly string[],
  cwd: string,
  numberInDeck?: (slide: number) => number,
): Promise<void> {
  const endWithParent = new URL('./end-with-parent.ts', import.meta.url).href
  const child = spawn(
    process.execPath,
    // Compilers and simulations allocate many short-lived objects, so a larger heap reduces GC work.
    ['--min-semi-space-size=64', '--initial-old-space-size=1024', '--import', endWithParent, ...program],
    // Outside production mode, Vue embeds each component's source path in the bundle. Slidev loads the theme's
    // setup files through jiti, which would otherwise compile them with Babel.
    {
      cwd,
      env: { ...process.env, NODE_ENV: 'production', JITI_TRY_NATIVE: '1' },
      stdio: ['ignore', 'pipe', 'pipe', 'ipc'],
    },
  )
  let output = ''
  for (const stream of [child.stdout!, child.stderr!]) stream.setEncoding('utf8').on('data', (text) => (output += text))
  const code = await new Promise((resolve, reject) => child.once('close', resolve).once('error', reject))
  if (code !== 0) throw explainFailure(output.split('\n'), `Couldn't build ${target}.`, numberInDeck)
}

/**
 * Precompresses text files to about a third of their size, because the whole audience loads them over one Wi-Fi
 * network.
 */
function compress(folder: string): void {
  for (const name of readdirSync(folder, { recursive: true, encoding: 'utf8' })) {
    if (!/\.(?:js|json|css|html|svg)$/.test(name)) continue
    // Few readers load the book's stills, and a second copy would add over 1 MB to the package.
    if (dirname(name) === 'stills') continue
    const file = join(folder, name)
    writeFileSync(`${file}.gz`, gzipSync(readFileSync(file)))
  }
}
