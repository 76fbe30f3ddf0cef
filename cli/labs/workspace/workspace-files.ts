import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { labTypeOptions } from '../../../compiler/labs/type-options.ts'
import { engineEntries } from '../../../compiler/engine-entries.ts'
import { attachmentsOf } from '../../../course/labs/attachments.ts'
import { testFileOf } from '../../../course/labs/manifest.ts'
import { includesMessageBoard, messageBoard } from '../../../course/labs/message-board.ts'
import { committedTestFile } from '../../../course/labs/starter.ts'
import { readText } from '../../../shared/read-text.ts'
import { foldersOf } from '../../grading/lab/lab-folders.ts'
import { starterNames, type Manifest } from '../../grading/lab/manifest.ts'
import { starterText } from '../../grading/lab/starter.ts'
import { findInstalledPath, isInstalled, projectRoot } from '../../shared/project.ts'
import { readLabText } from '../read-lab-text.ts'
import { messageBoardFiles } from './message-board-files.ts'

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
  const project = includesMessageBoard(copied) ? messageBoardFiles() : []
  return [['README.md', readme(listed)], ['tsconfig.json', tsconfig(dir)], ...copied.flatMap(labFiles), ...project]
}

/** With this extension, Vitest loads the file as an ES module, whatever package.json says. */
export const vitestConfigFile = 'vitest.config.mts'

export const vitestConfig = `import { peerlab } from 'peerlab/vitest/plugin'
import { defineConfig } from 'vitest/config'

export default defineConfig({ plugins: [peerlab()] })
`

const labVitestConfig = `// Vitest doesn't search parent directories, so this lets you run it from here.
import { peerlab } from 'peerlab/vitest/plugin'

export default { plugins: [peerlab()] }
`

const labTest = `import { openLab } from 'peerlab/vitest'
import { test } from 'vitest'

const lab = openLab(import.meta.url)

test.for(lab.tasks)('$lab/$id: $title', lab.check)
`

/** The file that runs a lab's checks in Vitest. */
export function labTestFile(manifest: Manifest): [path: string, text: string] {
  return [`labs/${manifest.id}/${testFileOf(manifest)}`, labTest]
}

export function labVitestFile({ id }: Pick<Manifest, 'id'>): [path: string, text: string] {
  return [`labs/${id}/${vitestConfigFile}`, labVitestConfig]
}

/** Returns the name of a configuration that the user wrote, and that ours would conflict with or replace. */
export function findOwnVitestConfig(dir: string): string | undefined {
  const names = existsSync(dir) ? readdirSync(dir) : []
  return names.find((name) => /^vite(?:st)?\.config\.[cm]?[jt]s$/.test(name) && name !== vitestConfigFile)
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
  return [
    copied('README.md'),
    ...attachments,
    ...starterFiles(manifest),
    labVitestFile(manifest),
    copied('manifest.json'),
  ]
}

/** A lab's tasks.md, unless it has none or students get it in the package. */
export function taskFile(manifest: Manifest): [path: string, content: Uint8Array][] {
  const { root } = foldersOf(manifest.id)
  const path = `labs/${manifest.id}/tasks.md`
  if ((isInstalled && root === projectRoot) || !existsSync(join(root, path))) return []
  readLabText(manifest) // Throws for a misspelled heading, under which an answer would reach the students.
  return [[path, readFileSync(join(root, path))]]
}

/** Returns the original versions of the files that a student edits, including the lab's test file. */
export function starterFiles(manifest: Manifest): [path: string, text: string][] {
  const pathOf = (file: string): string => `labs/${manifest.id}/${file}`
  const starters = starterNames(manifest).map((file): [string, string] => [pathOf(file), starterText(manifest, file)])
  const testFile = testFileOf(manifest)
  const { root, source } = foldersOf(manifest.id)
  const path = join(source, testFile)
  // In a clone, the file on disk may also have the instructor's own tests.
  const committed = root === projectRoot ? committedTestFile(root, manifest) : undefined
  const tests = committed ?? (existsSync(path) ? readText(path) : '')
  // An author may keep private tests under this name.
  return tests.includes('peerlab/vitest') ? [...starters, [pathOf(testFile), tests]] : starters
}

/** Returns a tsconfig.json that lets an editor resolve the labs' imports of the engine. */
export function tsconfig(dir: string): string {
  const compilerOptions = {
    ...labTypeOptions,
    lib: [...labTypeOptions.lib, 'dom'], // The DOM library declares `console`.
    paths: enginePaths(dir),
  }
  const include = ['labs', 'protocols', 'scenarios', 'solutions', '*.ts']
  return `${JSON.stringify({ compilerOptions, include, exclude: [messageBoard.dir] }, null, 2)}\n`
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
  const path = relative(dir, join(findInstalledPath(dir) ?? projectRoot, file)).replaceAll('\\', '/')
  return path.startsWith('.') ? path : `./${path}`
}

/** A paragraph for a README's list of labs, or nothing if these labs don't come with the project. */
export function messageBoardNote(manifests: readonly Manifest[]): string {
  if (!includesMessageBoard(manifests)) return ''
  const { title, dir, follows } = messageBoard
  return `After ${follows}, try the real library: [${title}](${dir}/README.md). It's a separate npm project, and earns no points.\n\n`
}

function readme(manifests: readonly Manifest[]): string {
  const rows = manifests.map(({ id, title, files }) => `| [${id}](labs/${id}/README.md) | ${title} | \`${files[0]}\` |`)
  return `# Learn peer-to-peer networking by running it

| Command | What it does |
|---|---|
| \`npx peerlab lab next\` | Shows the next lab, its instructions, and the file to edit |
| \`npx peerlab lab watch\` | Checks your code every time you save, and explains failures |
| \`npx vitest labs/${manifests[0]?.id ?? ''}\` | Runs a lab's checks and your own tests with Vitest |
| \`npx peerlab lab hint\` | Reveals the next hint |
| \`npx peerlab start\` | Opens the slides, with live simulations |
| \`npx peerlab practice\` | Opens the labs in a browser-based editor |
| \`npx peerlab grade\` | Shows your score |
| \`npx peerlab doctor\` | Checks your setup and suggests fixes |

If PowerShell doesn't allow scripts, use \`npx.cmd\` instead of \`npx\`.

| Lab | Title | File to edit |
|---|---|---|
${rows.join('\n')}

${messageBoardNote(manifests)}After updating the package, run \`npx peerlab init\`. It adds new labs and updates the files that you haven't changed.
`
}
