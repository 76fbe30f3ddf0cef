/**
 * `npm run pack:slidev [dir]`: packs the demos as a Slidev addon and our design as a Slidev theme, so that other decks
 * can install them with npm.
 */
import { cpSync, mkdtempSync, readFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { createContext } from '../../shared/context.ts'
import { repositoryField, writeManifest } from '../packed-manifest.ts'
import { projectRoot } from '../../shared/project.ts'
import { tryRemoveFolder } from '../../shared/remove-folder.ts'
import { runNpm } from '../../shared/run-npm.ts'
import { builtDemos } from '../../present/start/build-decks.ts'
import { writeAddon } from '../../present/start/write-addon.ts'
import { writeSlidevTheme } from './slidev-theme.ts'

const target = resolve(process.argv[2] ?? '.')
const tempDir = mkdtempSync(join(tmpdir(), 'peerlab-slidev-'))
try {
  const addon = join(tempDir, 'addon')
  const theme = join(tempDir, 'theme')
  await writeAddonPackage(addon)
  writeSlidevTheme(theme)
  for (const folder of [addon, theme])
    process.stdout.write(runNpm(folder, 'pack', '--silent', '--pack-destination', target))
} finally {
  tryRemoveFolder(tempDir)
}

async function writeAddonPackage(folder: string): Promise<void> {
  await writeAddon(folder, await builtDemos(createContext([]), { builtInOnly: true }))
  cpSync(join(projectRoot, 'LICENSE'), join(folder, 'LICENSE'))
  const manifest = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as object
  writeManifest(folder, { ...manifest, ...repositoryField('apps/embed/addon') })
}
