import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, test } from 'vitest'
import { writeSlidevTheme } from '../../../../cli/setup/packaging/slidev-theme.ts'
import { createTempDir } from '../../../support/temp-dir.ts'

test('every import in the packed theme resolves to one of its own files or dependencies', () => {
  const folder = createTempDir()
  writeSlidevTheme(folder)
  const { dependencies } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as { dependencies: object }
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) => /\.(?:vue|css)$/.test(name))
  const imports = files.flatMap((name) => {
    const text = readFileSync(join(folder, name), 'utf8')
    // The theme must not rely on components that the deck provides.
    expect(text.match(/<[A-Z]\w+/g) ?? [], name).toEqual([])
    return Array.from(text.matchAll(/(?:from|@import) '([^']+)'/g), ([, path]) => ({ name, path: path! }))
  })
  // Slidev provides these packages to every theme.
  const providedBySlidev = ['vue', '@slidev/client']
  const missing = imports.filter(({ name, path }) =>
    path.startsWith('.')
      ? !existsSync(join(folder, dirname(name), path))
      : !providedBySlidev.includes(path) && !Object.keys(dependencies).some((each) => path.startsWith(`${each}/`)),
  )
  expect(imports.length).toBeGreaterThan(5)
  expect(missing).toEqual([])
})
