import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { repositoryField, writeManifest } from '../packed-manifest.ts'
import { projectRoot } from '../../shared/project.ts'

const slides = join(projectRoot, 'slides')
const theme = join(slides, 'theme')
const layouts = ['comparison', 'cover', 'default', 'demo', 'section', 'statement']
const styles = ['palette', 'unseen', 'slide', 'layouts', 'figures', 'tables']

/** Writes the look of our slides as a theme, without what only the workshop has: the room, the plan, the sources. */
export function writeSlidevTheme(folder: string): void {
  for (const name of ['layouts', 'styles']) mkdirSync(join(folder, name), { recursive: true })
  for (const name of layouts) {
    const layout = readFileSync(join(theme, 'layouts', `${name}.vue`), 'utf8')
    writeFileSync(join(folder, 'layouts', `${name}.vue`), withoutParts(layout))
  }
  for (const name of styles) cpSync(join(theme, 'styles', `${name}.css`), join(folder, 'styles', `${name}.css`))
  const imports = readFileSync(join(theme, 'styles', 'index.css'), 'utf8').split('\n')
  const kept = imports.filter(
    (line) => line.includes('@fontsource') || styles.some((name) => line.includes(`./${name}.`)),
  )
  writeFileSync(join(folder, 'styles', 'index.css'), `${kept.join('\n')}\n`)
  // The theme is all code, so the license of the decks' text doesn't apply.
  cpSync(join(projectRoot, 'LICENSE'), join(folder, 'LICENSE'))
  cpSync(join(slides, 'embed', 'theme-readme.md'), join(folder, 'README.md'))
  const { private: _, ...manifest } = manifestIn(theme)
  const fonts = Object.entries(manifestIn(slides).dependencies ?? {}).filter(([name]) => name.startsWith('@fontsource'))
  writeManifest(folder, { ...manifest, ...repositoryField('slides/theme'), dependencies: Object.fromEntries(fonts) })
}

function withoutParts(layout: string): string {
  const parts = [...layout.matchAll(/^import (\w+) from '\.\.\/components\/.*\n/gm)]
  return parts
    .reduce(
      (text, [line, name]) => text.replace(line, '').replaceAll(new RegExp(`^ *<${name}\\b[^>]*/>\\n`, 'gm'), ''),
      layout,
    )
    .replace('<script setup lang="ts">\n</script>\n\n', '')
    .replace('class="slidev-layout cover"', 'class="slidev-layout cover module-cover"') // a title may have many words
}

interface Manifest {
  readonly private?: boolean
  readonly dependencies?: { readonly [name: string]: string }
}

function manifestIn(folder: string): Manifest {
  return JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as Manifest
}
