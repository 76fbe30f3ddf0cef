/** A module's name is the `title` in its index.ts, which the start page and the book show. Every copy must match it. */
import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { findManifest } from '../../cli/grading/lab/manifest.ts'
import { titleOf } from '../../cli/grading/lab/match-names.ts'
import { resolveDeck } from '../../cli/present/start/decks.ts'
import { projectRoot } from '../../cli/shared/project.ts'
import { courseModules } from '../../slides/modules.ts'

const read = (path: string): string => readFileSync(join(projectRoot, path), 'utf8')
const titles = courseModules.map(({ title }) => title)
const numberedTitles = titles.map((title, i) => `${i + 1} ${title}`)
const listed = Array.from(read('README.md').matchAll(/^(\d+)\. \*\*(.+):\*\*.*((?:\n +.*)+)/gm), (match) => ({
  number: match[1]!,
  name: match[2]!,
  links: match[3]!,
}))

test('the README lists every module under its name', () => {
  expect(listed.map(({ number, name }) => `${number} ${name}`)).toEqual(numberedTitles)
})

test.each(listed)(
  'the name $name starts the module whose deck, chapter, and lab the README links',
  ({ name, links }) => {
    const { id } = resolveDeck(name)
    expect(links).toContain(`(slides/${id}/slides.md)`)
    expect(links).toContain(`(slides/${id}/chapter.md)`)
    expect(findManifest(/\(labs\/([^/]+)/.exec(links)![1]!).module).toBe(id)
  },
)

test("each deck has its module's name as its title", () => {
  expect(courseModules.map(({ id }) => titleOf(resolveDeck(id)))).toEqual(titles)
})

test("a module's only chapter has the module's name as its heading", () => {
  const single = courseModules.filter(
    ({ id }) => globSync(`slides/${id}/chapter*.md`, { cwd: projectRoot }).length === 1,
  )
  const headings = single.map(({ id }) => /^# (.+)$/m.exec(read(`slides/${id}/chapter.md`))![1])
  expect(headings).toEqual(single.map(({ title }) => title))
})

test('the syllabus lists every module under its name', () => {
  const cells = Array.from(read('docs/class.md').matchAll(/^\| \d+ \| (\d+ [^|]+) \|/gm), ([, cell]) => cell!)
  expect(cells.flatMap((cell) => cell.split(', '))).toEqual(numberedTitles)
})
