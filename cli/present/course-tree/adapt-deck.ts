import { isMap } from 'yaml'
import { UsageError } from '../../shared/failure.ts'
import { failIn } from '../../shared/yaml-file.ts'
import { parseYamlDocument } from '../../shared/yaml-limits.ts'

/** The settings that apply to a whole presentation, and that the course's theme therefore decides. */
const designKeys = ['addons', 'fonts', 'favicon', 'canvasWidth', 'aspectRatio', 'routerMode', 'editor']

/** Gives an ordinary Slidev deck the headmatter that makes it a module of the course. */
export function adaptDeck(id: string, source: string): string {
  const text = source.replaceAll('\r\n', '\n')
  const [, yaml = '', body = text] = /^---\n((?:[^]*?\n)??)--- *(?:\n|$)([^]*)$/.exec(text) ?? []
  const headmatter = parseYamlDocument(yaml, failIn(`slides/${id}/slides.md`, 2))
  const [error] = headmatter.errors
  if (error !== undefined || (headmatter.contents !== null && !isMap(headmatter.contents)))
    throw new UsageError(
      `slides/${id}/slides.md:${(error?.linePos?.[0].line ?? 1) + 1}: The front matter isn't valid YAML.`,
      'Write each setting as "name: value", and put quotes around a value that contains a colon.',
    )
  headmatter.set('theme', '../theme')
  headmatter.set('module', id)
  for (const key of designKeys) headmatter.delete(key)
  if (!headmatter.has('layout') && !headmatter.has('src')) {
    headmatter.set('layout', 'cover')
    if (!headmatter.has('class')) headmatter.set('class', 'module-cover')
  }
  return `---\n${headmatter.toString()}---\n${body}`
}
