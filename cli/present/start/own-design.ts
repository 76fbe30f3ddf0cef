/**
 * A deck with its own theme, addons, or global styles can't share a page with the other decks without losing that
 * design. When it's shown alone, Slidev therefore runs it as it is, with our addon for the demos.
 */
import { existsSync, mkdirSync, writeFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { namesIn } from '../../../shared/list-files.ts'
import { copyDirectory } from '../../../shared/copy-directory.ts'
import { findTags } from '../../../shared/component-tags.ts'
import { readText } from '../../../shared/read-text.ts'
import { failIn } from '../../shared/yaml-file.ts'
import { parseYamlDocument } from '../../shared/yaml-limits.ts'
import { assertKnownDemos } from '../course-tree/check-decks.ts'
import type { Context } from '../../shared/context.ts'
import { addedModules } from '../../shared/course-contents.ts'
import { projectRoot, workspaceRoot } from '../../shared/project.ts'
import { removeFolder } from '../../shared/remove-folder.ts'
import { findPackage, requireBuildTools } from '../course-tree/build-tools.ts'
import { splitSlides } from '../plan/split-slides.ts'
import { builtDemos } from './build-decks.ts'
import { addon, deckWarnings } from './deck-warnings.ts'
import { readDecks, type Deck } from './decks.ts'
import { scenarioList } from './scenario-list.ts'
import { writeAddon } from './write-addon.ts'
import { findSharedComponents } from '../../../course/modules/shared-components.ts'

/** A deck that's ready to pass to Slidev. */
export interface PreparedDeck extends Deck {
  /** The path to the Slidev CLI that's installed in the workspace. */
  readonly program: string
}

/** Installed modules are copied here for Slidev. */
const moduleCopiesDir = join(workspaceRoot, '.peerlab', 'modules')

/** The files with which a deck changes the whole Slidev app. */
const designFiles = /^(?:styles?(?:\.css)?|setup|(?:vite|uno)\.config\.[jt]s|(?:global|slide)-\w+\.vue|index\.html)$/

export const ownDesignDecks = (): readonly Deck[] => readDecks(addedModules()).filter(({ path }) => hasOwnDesign(path))

function hasOwnDesign(path: string): boolean {
  const text = readText(path)
  const [first] = splitSlides(text, { isSlidevDeck: true })
  const document = parseYamlDocument(first?.frontmatter ?? '', failIn(path, first?.line))
  const headmatter = (document.toJS() ?? {}) as { theme?: string; addons?: unknown }
  const { theme, addons } = headmatter
  if ((theme === undefined && addons === undefined) || theme === '../theme' || needsCourseTheme(path, text))
    return false
  return (
    !/^(?:@slidev\/theme-)?default$/.test(theme ?? 'default') ||
    [addons ?? []].flat().some((name) => name !== addon && name !== 'peerlab') ||
    namesIn(dirname(path)).some((name) => designFiles.test(name)) ||
    // Only the addon can run a scenario that a slide's script defines.
    /<script\b(?:(?!<\/script>)[^])*defineScenario\(/.test(text)
  )
}

/** Whether the deck uses a component, such as `Quiz`, that neither the addon nor the deck itself provides. */
function needsCourseTheme(path: string, text: string): boolean {
  const isIn = (dir: string, name: string): boolean => existsSync(join(dir, 'components', `${name}.vue`))
  return findTags(text, [...findSharedComponents(projectRoot).keys()]).some(
    ({ name }) => ![join(projectRoot, 'apps', 'embed', 'addon'), dirname(path)].some((dir) => isIn(dir, name)),
  )
}

/** Locates Slidev and installs the demo addon. Throws if Slidev isn't installed. */
export async function prepareDeck(context: Context, deck: Deck): Promise<PreparedDeck> {
  assertKnownDemos(addedModules().filter(({ id }) => id === deck.id))
  requireBuildTools(`The deck ${deck.id}`)
  const ready = copyOutOfNodeModules(deck)
  for (const problem of deckWarnings(deck.path)) context.err.line(problem)
  await installAddon(context)
  return { ...ready, program: join(findPackage('@slidev/cli')!, 'bin', 'slidev.mjs') }
}

/**
 * Runs on every start, because npm prunes packages that it didn't install. Never overwrites an addon that the user
 * installed.
 */
async function installAddon(context: Context): Promise<void> {
  const folder = join(workspaceRoot, 'node_modules', addon)
  const markerFile = join(folder, 'placed-by-peerlab')
  if (existsSync(folder) && !existsSync(markerFile)) return
  const demos = await builtDemos(context, { builtInOnly: true })
  removeFolder(folder)
  await writeAddon(folder, demos)
  const packages = namesIn(moduleCopiesDir).map((name) => join(moduleCopiesDir, name))
  const list = scenarioList([...packages, workspaceRoot], join(folder, 'part'))
  writeFileSync(join(folder, 'part', 'module-scenarios.ts'), list)
  writeFileSync(markerFile, '')
}

/** Vite treats everything in node_modules as prebuilt, so an installed module has to be copied out of it. */
function copyOutOfNodeModules(deck: Deck): Deck {
  if (deck.root === workspaceRoot) return deck
  const root = join(moduleCopiesDir, basename(deck.root))
  removeFolder(root)
  mkdirSync(root, { recursive: true })
  for (const name of ['protocols', 'scenarios', 'slides']) {
    const folder = join(deck.root, name)
    if (existsSync(folder)) copyDirectory(folder, join(root, name))
  }
  return { ...deck, root, path: join(root, 'slides', deck.id, 'slides.md') }
}
