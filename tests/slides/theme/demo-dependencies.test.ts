/** A package that is missing from the list stops the slides for some seconds at the first demo: nobody sees why. */
import { globSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { demoDependencies } from '../../../slides/theme/demo-dependencies.ts'

/** Slidev’s own and Vue, which the first slide has loaded already; a JSON file is no package. */
const isThereBefore = (name: string): boolean =>
  /^(vue|vue-router|@vueuse\/.*|[@#]slidev\/.*|@peerlab\/.*|.*\.json)$/.test(name)

test('every package that a demo imports is bundled before the first slide', () => {
  const files = globSync(
    ['engine/**/*.ts', 'recording/traces/*.ts', 'slides/{theme,*/components,*/views}/**/*.{ts,vue}'],
    {
      exclude: ['**/node_modules/**'],
    },
  )
  // Plugins run where the decks are built.
  const inBrowser = files
    .map((file) => readFileSync(file, 'utf8'))
    .filter((text) => !/from '(?:node:|vite')/.test(text))
  const packages = inBrowser.flatMap((text) =>
    [...text.matchAll(/^(?:import|export) (?!type\b)[^'"]*?from '([^.'][^']*)'/gm)].map(([, name]) => name!),
  )
  expect(new Set(packages.filter((name) => !isThereBefore(name)))).toEqual(new Set(demoDependencies))
})
