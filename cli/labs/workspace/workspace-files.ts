import { readFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { engineEntries } from '../../../compiler/engine-entries.ts'
import { attachmentsOf } from '../../../course/labs/attachments.ts'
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
): [path: string, content: string | Uint8Array][] {
  return [['README.md', readme(listed)], ['tsconfig.json', tsconfig(dir)], ...copied.flatMap(labFiles)]
}

/**
 * A student's copy of a lab. The manifest is written last, because the old one identifies the starter files that we're
 * replacing.
 */
export function labFiles(manifest: Manifest): [path: string, content: string | Uint8Array][] {
  const { root, source } = foldersOf(manifest.id)
  const attachments = attachmentsOf(root, manifest.id).map((path): [string, Uint8Array] => [
    path,
    readFileSync(join(root, path)),
  ])
  const copied = (file: string): [string, string] => [
    `labs/${manifest.id}/${file}`,
    readFileSync(join(source, file), 'utf8'),
  ]
  return [copied('README.md'), ...attachments, ...starterFiles(manifest), copied('manifest.json')]
}

/** Returns the original versions of the files that a student edits. */
export function starterFiles(manifest: Manifest): [path: string, text: string][] {
  return starterNames(manifest).map((file) => [`labs/${manifest.id}/${file}`, starterText(manifest, file)])
}

/** Returns a tsconfig.json that lets an editor resolve the labs' imports of the engine. */
export function tsconfig(dir: string): string {
  const compilerOptions = {
    target: 'es2024',
    lib: ['es2024', 'dom'], // The DOM library declares `console`.
    types: [],
    module: 'esnext',
    moduleResolution: 'bundler',
    paths: enginePaths(dir),
    strict: true,
    exactOptionalPropertyTypes: true,
    allowImportingTsExtensions: true,
    noEmit: true,
    skipLibCheck: true, // Some packages' types have errors in some versions of TypeScript.
  }
  return `${JSON.stringify({ compilerOptions, include: ['labs', 'protocols', 'scenarios', 'solutions', '*.ts'] }, null, 2)}\n`
}

/** Returns the tsconfig.json for a workspace's slides/, which also resolves `@peerlab/ui`. */
export function slidesTsconfig(slidesDir: string): string {
  const paths = { ...enginePaths(slidesDir), '@peerlab/ui/*': [pathToPeerlab(slidesDir, 'ui/public/*.ts')] }
  const config = {
    extends: '../tsconfig.json',
    compilerOptions: { paths, types: ['vite/client'] },
    include: ['**/*.ts', '**/*.vue', pathToPeerlab(slidesDir, 'ui/sandbox/script.d.ts')],
  }
  return `${JSON.stringify(config, null, 2)}\n`
}

function enginePaths(dir: string): { readonly [specifier: string]: readonly string[] } {
  return Object.fromEntries(
    Object.entries(engineEntries).map(([name, file]) => [name, [pathToPeerlab(dir, `engine/${file}`)]]),
  )
}

function pathToPeerlab(dir: string, file: string): string {
  const path = relative(dir, join(projectRoot, file)).replaceAll('\\', '/')
  return path.startsWith('.') ? path : `./${path}`
}

function readme(manifests: readonly Manifest[]): string {
  const rows = manifests.map(({ id, title, files }) => `| [${id}](labs/${id}/README.md) | ${title} | \`${files[0]}\` |`)
  return `# Learn peer-to-peer networking by running it

| Command | What it does |
|---|---|
| \`npx peerlab lab next\` | Shows the next lab, its instructions, and the file to edit |
| \`npx peerlab lab watch\` | Checks your code every time you save, and explains failures |
| \`npx peerlab lab hint\` | Reveals the next hint |
| \`npx peerlab start\` | Opens the slides, with live simulations |
| \`npx peerlab practice\` | Opens the labs in a browser-based editor |
| \`npx peerlab grade\` | Shows your score |
| \`npx peerlab doctor\` | Checks your setup and suggests fixes |

If PowerShell doesn't allow scripts, use \`npx.cmd\` instead of \`npx\`.

| Lab | Title | File to edit |
|---|---|---|
${rows.join('\n')}

After updating the package, run \`npx peerlab init\`. It adds new labs and updates the files that you haven't changed.
`
}
