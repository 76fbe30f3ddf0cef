import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { basename, dirname, join } from 'node:path'
import type { Context } from '../../shared/context.ts'
import { CouldNotRun } from '../../shared/failure.ts'
import { forDecks } from '../../shared/module-package.ts'
import { moduleRoots } from '../../shared/module-roots.ts'
import { projectRoot, workspaceRoot } from '../../shared/project.ts'
import { removeFolder } from '../../shared/remove-folder.ts'
import { builtDemos } from './build-decks.ts'
import { addon, problemsOfDeck } from './deck-problems.ts'
import { readDecks, type Deck } from './decks.ts'
import { scenarioList } from './scenario-list.ts'

/** A deck of one's own, or of a package: Slidev shows it, with the theme that it names. */
export interface OwnDeck extends Deck {
  /** The folder with its module. */
  readonly root: string
}

/** A deck as Slidev can take it. */
export interface ReadyDeck extends OwnDeck {
  /** Slidev's program, in the packages of the folder in which somebody works. */
  readonly program: string
}

/** Where the modules of packages have their copies for Slidev. */
const placedModules = join(workspaceRoot, '.peerlab', 'modules')

/** The decks of all modules that are not Peerlab's own. */
export function ownDecks(): readonly OwnDeck[] {
  return moduleRoots()
    .filter((root) => root !== projectRoot)
    .flatMap((root) => readDecks(join(root, 'slides'), /./).map((deck) => ({ ...deck, root })))
}

/** Finds Slidev, and puts the demos where decks look for an addon. Throws where Slidev is not installed. */
export async function readyDeck(context: Context, deck: OwnDeck): Promise<ReadyDeck> {
  const program = slidevFor(deck)
  const ready = placed(deck)
  for (const problem of problemsOfDeck(deck.path)) context.err.line(problem)
  await placeAddon(context)
  return { ...ready, program }
}

function slidevFor({ id }: OwnDeck): string {
  const require = createRequire(join(workspaceRoot, 'package.json'))
  try {
    return join(dirname(require.resolve('@slidev/cli/package.json')), 'bin', 'slidev.mjs')
  } catch (error) {
    const packages = Object.keys(forDecks).join(' ')
    const isNamed = Object.keys(forDecks).every((name) => namesPackage(name))
    throw new CouldNotRun(
      `The deck ${id} needs Slidev, which is not installed in ${workspaceRoot}.`,
      `Type there: npm install${isNamed ? '' : ` --save-dev ${packages}`}`,
      error,
    )
  }
}

function namesPackage(name: string): boolean {
  const path = join(workspaceRoot, 'package.json')
  return existsSync(path) && readFileSync(path, 'utf8').includes(`"${name}"`)
}

/** npm removes what it did not install, so this is done at each start. An addon that somebody has installed stays. */
async function placeAddon(context: Context): Promise<void> {
  const folder = join(workspaceRoot, 'node_modules', addon)
  const mark = join(folder, 'placed-by-peerlab')
  if (existsSync(folder) && !existsSync(mark)) return
  const demos = await builtDemos(context)
  removeFolder(folder)
  cpSync(join(projectRoot, 'slides', 'embed', 'addon'), folder, { recursive: true })
  for (const file of ['peerlab-demo.js', 'simulator.js']) cpSync(join(demos, file), join(folder, 'player', file))
  const packages = existsSync(placedModules) ? readdirSync(placedModules).map((name) => join(placedModules, name)) : []
  const list = scenarioList([...packages, workspaceRoot], join(folder, 'part'))
  writeFileSync(join(folder, 'part', 'module-scenarios.ts'), list)
  writeFileSync(mark, '')
}

/** Vite takes what is in node_modules for built code, so the module of a package gets a place outside. */
function placed(deck: OwnDeck): OwnDeck {
  if (deck.root === workspaceRoot) return deck
  const root = join(placedModules, basename(deck.root))
  removeFolder(root)
  mkdirSync(root, { recursive: true })
  for (const name of ['protocols', 'scenarios', 'slides']) {
    const folder = join(deck.root, name)
    if (existsSync(folder)) cpSync(folder, join(root, name), { recursive: true })
  }
  return { ...deck, root, path: join(root, 'slides', deck.id, 'slides.md') }
}
