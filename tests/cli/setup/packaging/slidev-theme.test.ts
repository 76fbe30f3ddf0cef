import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { writeSlidevTheme } from '../../../../cli/setup/packaging/slidev-theme.ts'

test('the packed theme has all that it names: files beside each other, and packages of fonts', () => {
  const folder = mkdtempSync(join(tmpdir(), 'peerlab-theme-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  writeSlidevTheme(folder)
  const { dependencies } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as { dependencies: object }
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) => /\.(?:vue|css)$/.test(name))
  const named = files.flatMap((name) => {
    const text = readFileSync(join(folder, name), 'utf8')
    // A component that the theme does not import would have to come from the deck.
    expect(text.match(/<[A-Z]\w+/g) ?? [], name).toEqual([])
    return Array.from(text.matchAll(/(?:from|@import) '([^']+)'/g), ([, path]) => ({ name, path: path! }))
  })
  // Slidev itself brings these to every theme.
  const always = ['vue', '@slidev/client']
  const missing = named.filter(({ name, path }) =>
    path.startsWith('.')
      ? !existsSync(join(folder, dirname(name), path))
      : !always.includes(path) && !Object.keys(dependencies).some((each) => path.startsWith(`${each}/`)),
  )
  expect(named.length).toBeGreaterThan(5)
  expect(missing).toEqual([])
})
