import { readFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { engineEntries } from '../../../course/engine-entries.ts'
import { foldersOf } from '../../grading/lab/lab-folders.ts'
import { starterNames, type Manifest } from '../../grading/lab/manifest.ts'
import { starterText } from '../../grading/lab/starter.ts'
import { projectRoot } from '../../shared/project.ts'

/**
 * The files that `peerlab init` writes into a directory.
 *
 * @param listed The labs to list in the README.
 * @param copied The labs whose files to include.
 */
export function workspaceFiles(
  listed: readonly Manifest[],
  copied: readonly Manifest[],
  dir: string,
): [path: string, text: string][] {
  return [['README.md', readme(listed)], ['tsconfig.json', tsconfig(dir)], ...copied.flatMap(labFiles)]
}

/** A student's copy of a lab. The manifest is written last, because it identifies the starters that it replaces. */
export function labFiles(manifest: Manifest): [path: string, text: string][] {
  const copied = (file: string): [string, string] => [
    `labs/${manifest.id}/${file}`,
    readFileSync(join(foldersOf(manifest.id).source, file), 'utf8'),
  ]
  return [copied('README.md'), ...starterFiles(manifest), copied('manifest.json')]
}

/** The files that a student edits, as they are before any work. */
export function starterFiles(manifest: Manifest): [path: string, text: string][] {
  return starterNames(manifest).map((file) => [`labs/${manifest.id}/${file}`, starterText(manifest, file)])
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

After updating the package, run \`npx peerlab init\`. It adds new labs and updates the files that you haven't changed.
`
}
