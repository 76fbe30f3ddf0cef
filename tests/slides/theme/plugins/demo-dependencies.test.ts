/**
 * If a package is missing from Vite's pre-bundling list, the slides freeze for several seconds at the first demo with
 * no visible cause.
 */
import { globSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { demoDependencies } from '../../../../slides/theme/plugins/demo-dependencies.ts'

/** Slidev's packages and Vue are already loaded by the first slide, and JSON files don't need pre-bundling. */
const isAlreadyLoaded = (name: string): boolean =>
  /^(vue|vue-router|@vueuse\/.*|[@#]slidev\/.*|@peerlab\/.*|.*\.json)$/.test(name)

test('the pre-bundling list matches the packages that demos import', () => {
  const files = globSync(
    [
      'course/failures/*.ts',
      'engine/**/*.ts',
      'recording/traces/*.ts',
      'ui/**/*.{ts,vue}',
      'slides/{theme,*/components,*/views}/**/*.{ts,vue}',
    ],
    {
      // Only the book and the practice site compile code in the browser.
      exclude: ['**/node_modules/**', 'ui/labs/code/**'],
    },
  )
  // Exclude build plugins and the syntax highlighter, which don't run in the browser.
  const inBrowser = files
    .map((file) => readFileSync(file, 'utf8'))
    .filter((text) => !/from '(?:node:|vite'|shiki')/.test(text))
  const packages = inBrowser.flatMap((text) =>
    [...text.matchAll(/^(?:import|export) (?!type\b)[^'"]*?from '([^.'][^']*)'/gm)].map(([, name]) => name!),
  )
  expect(new Set(packages.filter((name) => !isAlreadyLoaded(name)))).toEqual(new Set(demoDependencies))
})
