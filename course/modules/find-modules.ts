import { existsSync, readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { isJunk } from '../../shared/junk-files.ts'
import { readText } from '../../shared/read-text.ts'

/** Where a module, lab, or scenario comes from. */
export interface Origin {
  /** The directory that contains its `slides/`, `labs/`, and `scenarios/`. */
  readonly root: string
  /** Whether it's part of Peerlab's own course, as opposed to an author's work, which can also be inside a clone. */
  readonly isBuiltIn: boolean
}

/** A directory under `slides/` that has a deck or a chapter. All paths are absolute. */
export interface FoundModule extends Origin {
  /** The directory name, such as `03-gossip`. */
  readonly id: string
  readonly deck: string | undefined
  readonly chapter: string | undefined
  /** The file with the module's title, glossary, and sources. */
  readonly index: string | undefined
}

export interface FoundLab extends Origin {
  readonly id: string
}

/** A scenario that isn't part of the engine. */
export interface FoundScenario extends Origin {
  readonly id: string
  /** Relative to the root, with forward slashes. */
  readonly file: string
}

export interface CourseContents {
  readonly modules: readonly FoundModule[]
  readonly labs: readonly FoundLab[]
  readonly scenarios: readonly FoundScenario[]
}

/**
 * Lists what the roots contain, by root and then by name. If two roots use the same ID, the earlier root wins.
 *
 * @param roots Peerlab's own directory comes first
 */
export function findContents(roots: readonly string[]): CourseContents {
  const modules = firstOfEachId(roots.flatMap((root, i) => modulesIn(root, i === 0))).toSorted(
    (a, b) => Number(b.isBuiltIn) - Number(a.isBuiltIn),
  )
  return {
    modules,
    labs: firstOfEachId(roots.flatMap((root, i) => labsIn(root, i === 0))),
    scenarios: firstOfEachId(roots.flatMap((root) => scenariosIn(root, modules))),
  }
}

/** Reads a module's title and opening question from its Markdown, for the case that its index doesn't state them. */
export function describeModule(module: Pick<FoundModule, 'id' | 'deck' | 'chapter'>): {
  title: string
  question: string
} {
  const { id, deck, chapter } = module
  const text = readText((deck ?? chapter)!).replaceAll('\r\n', '\n')
  const [, headmatter = '', body = text] = /^---\n([^]*?)\n---\n([^]*)$/.exec(text) ?? []
  const declared = /^title: *(['"]?)(.+?)\1 *$/m.exec(headmatter)?.[2]
  const title = declared ?? id.charAt(0).toUpperCase() + id.slice(1).replaceAll('-', ' ')
  return { title, question: /^# +(.+)$/m.exec(body)?.[1]?.trim() ?? title }
}

function modulesIn(root: string, isPeerlab: boolean): readonly FoundModule[] {
  return namesIn(join(root, 'slides')).flatMap((id) => {
    const [deck, chapter, index] = ['slides.md', 'chapter.md', 'index.ts']
      .map((name) => join(root, 'slides', id, name))
      .map((path) => (existsSync(path) ? path : undefined))
    const isBuiltIn = isPeerlab && /^\d/.test(id) && index !== undefined
    return deck === undefined && chapter === undefined ? [] : [{ id, root, isBuiltIn, deck, chapter, index }]
  })
}

/** A lab directory without checks is just a student's working copy. */
function labsIn(root: string, isBuiltIn: boolean): readonly FoundLab[] {
  return namesIn(join(root, 'labs'))
    .filter((id) => ['manifest.json', 'contract/index.ts'].every((file) => existsSync(join(root, 'labs', id, file))))
    .map((id) => ({ id, root, isBuiltIn }))
}

/** A scenario lives in `scenarios/<id>.ts`, or next to the deck that imports it. */
function scenariosIn(root: string, modules: readonly FoundModule[]): readonly FoundScenario[] {
  const sourcesIn = (dir: string): readonly string[] =>
    namesIn(join(root, dir)).flatMap((name) => (/(?<!\.d|\.test)\.ts$/.test(name) ? `${dir}/${name}` : []))
  const declaredId = (file: string): string | undefined =>
    /\bdefineScenario\(\{\s*id: *['"]([\w-]+)['"]/.exec(readText(join(root, file)))?.[1]
  const besideDecks = modules.flatMap((module) =>
    module.root === root && !module.isBuiltIn ? sourcesIn(`slides/${module.id}`) : [],
  )
  return [
    ...sourcesIn('scenarios').map((file) => ({ file, id: declaredId(file) ?? file.slice('scenarios/'.length, -3) })),
    ...besideDecks.map((file) => ({ file, id: declaredId(file) })),
  ].flatMap(({ file, id }) => (id === undefined ? [] : [{ id, root, isBuiltIn: false, file }]))
}

function firstOfEachId<Item extends { readonly id: string }>(items: readonly Item[]): readonly Item[] {
  return items.filter((item) => item === items.find(({ id }) => id === item.id))
}

function namesIn(dir: string): readonly string[] {
  if (!existsSync(dir) || !statSync(dir).isDirectory()) return []
  return readdirSync(dir)
    .filter((name) => !name.startsWith('.') && !isJunk(name))
    .sort()
}
