import { readFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { engineEntries } from '../../course/engine-entries.ts'
import { foldersOf } from '../labs/lab-folders.ts'
import type { Manifest } from '../labs/manifest.ts'
import { starterText } from '../labs/starter.ts'
import { projectRoot } from '../project.ts'

/**
 * What `peerlab init` writes, by its path.
 *
 * @param fresh the labs that are not there yet
 * @param folder where they are written
 */
export function workspaceFiles(
  manifests: readonly Manifest[],
  fresh: readonly Manifest[],
  folder: string,
): [path: string, text: string][] {
  const copied = (id: string, file: string): [string, string] => [
    `labs/${id}/${file}`,
    readFileSync(join(foldersOf(id).source, file), 'utf8'),
  ]
  return [
    ['README.md', readme(manifests)],
    ['tsconfig.json', tsconfig(folder)],
    ...fresh.flatMap((manifest) => [
      copied(manifest.id, 'README.md'),
      copied(manifest.id, 'manifest.json'),
      ...manifest.files.map((file): [string, string] => [`labs/${manifest.id}/${file}`, starterText(manifest, file)]),
    ]),
  ]
}

/** Tells an editor where the engine is, which labs import. */
export function tsconfig(folder: string): string {
  const engine = relative(folder, join(projectRoot, 'engine')).replaceAll('\\', '/')
  const path = engine.startsWith('.') ? engine : `./${engine}`
  const compilerOptions = {
    target: 'es2024',
    lib: ['es2024', 'dom'], // for console
    types: [],
    module: 'esnext',
    moduleResolution: 'bundler',
    paths: Object.fromEntries(Object.entries(engineEntries).map(([name, file]) => [name, [`${path}/${file}`]])),
    strict: true,
    noUncheckedIndexedAccess: true,
    exactOptionalPropertyTypes: true,
    allowImportingTsExtensions: true,
    noEmit: true,
    skipLibCheck: true, // the types of some packages do not pass in every version of TypeScript
  }
  return `${JSON.stringify({ compilerOptions, include: ['labs', 'protocols', 'scenarios', 'solutions', '*.ts'] }, null, 2)}\n`
}

function readme(manifests: readonly Manifest[]): string {
  const rows = manifests.map(({ id, title, files }) => `| [${id}](labs/${id}/README.md) | ${title} | \`${files[0]}\` |`)
  return `# Peer-to-peer networking, by running it

| | |
|---|---|
| \`npx peerlab lab next\` | the lab to do now, what to read, which file to edit |
| \`npx peerlab lab watch\` | checks your code on each save, and says what happened and why |
| \`npx peerlab lab hint\` | one more hint |
| \`npx peerlab start\` | the decks, with live runs |
| \`npx peerlab practice\` | the labs in the browser, with an editor |
| \`npx peerlab grade\` | your points |
| \`npx peerlab doctor\` | checks what is missing on this computer |

In PowerShell write \`npx.cmd\` if scripts are not allowed.

| lab | | you edit |
|---|---|---|
${rows.join('\n')}

After an update of the package, \`npx peerlab init\` adds new labs and does not change your files.
`
}
