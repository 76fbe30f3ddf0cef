import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'
import { scenarios } from '@peerlab/engine'
import { junkPatterns } from '../../../shared/junk-files.ts'
import { filesUnder } from '../../../shared/list-files.ts'
import { isWithin } from '../student-repo/student-files.ts'
import { packageManagerOf } from '../../shared/add-command.ts'
import type { Context } from '../../shared/context.ts'
import { UsageError } from '../../shared/failure.ts'
import { formatArgument } from '../../shared/format.ts'
import { readPackagedManifests, type Manifest } from '../../grading/lab/manifest.ts'
import { blobId, saveStarter } from '../../grading/lab/starter.ts'
import { isInstalled, projectRoot, workspaceRoot } from '../../shared/project.ts'
import { writeModulePackage } from '../../shared/module-package.ts'
import { generateStarter } from '../../labs/starter/generate-starter.ts'
import {
  findOwnVitestConfig,
  labTestFile,
  labVitestFile,
  slidesTsconfig,
  tsconfig,
  vitestConfig,
  vitestConfigFile,
} from '../../labs/workspace/workspace-files.ts'
import { repairPaths } from './repair-paths.ts'

const gitignore = ['node_modules/', '.peerlab/', '.slidev/', 'dist/', '/room-[0-9]*', ...junkPatterns, ''].join('\n')

/** The template: a small working module with the standard directory layout. */
const templateDir = join(import.meta.dirname, 'new-module')

/** The same format as a scenario ID. */
const moduleNamePattern = /^[a-z][a-z\d]*(?:-[a-z\d]+)*$/

/**
 * `peerlab module new relays`: scaffolds a marked protocol, a scenario, a lab, a deck, and a chapter.
 *
 * @param isEmpty Writes only the configuration files.
 */
export function initModule({ out }: Context, folder: string, name: string, isEmpty = false): void {
  checkFolder(folder)
  checkName(name)
  const files = isEmpty ? new Map<string, string>() : exampleFiles(name)
  const conflict = files.keys().find((path) => existsSync(join(folder, path)))
  if (conflict !== undefined)
    throw new UsageError(`${conflict} already exists, so no files were written.`, 'Choose a different module name.')
  const configFiles = Object.entries({
    'tsconfig.json': tsconfig(folder),
    'slides/tsconfig.json': slidesTsconfig(join(folder, 'slides')),
    '.gitignore': gitignore,
    ...(findOwnVitestConfig(folder) === undefined && { [vitestConfigFile]: vitestConfig }),
  })
  writeModulePackage(folder, name)
  for (const [path, text] of [...files, ...configFiles.filter(([path]) => !existsSync(join(folder, path)))]) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), text)
  }
  const starter = files.get(`labs/${name}/relay.ts`)
  if (starter !== undefined) saveStarter(starter, folder)
  out.line(isEmpty ? `Set up ${folder} for the module "${name}".` : `Created the module "${name}" in ${folder}:`)
  for (const path of [...files.keys()].sort()) out.line(`  ${path}`)
  repairPaths(out, folder)
  out.line()
  // An installed package finds the module from the current directory, but a clone only looks in its workspace.
  const isFound = relative(workspaceRoot, folder) === '' || (isInstalled && !process.env['PEERLAB_WORKSPACE'])
  if (!isFound) out.line(`Select it:    ${workspaceCommand(folder)}`)
  if (isEmpty) return out.line(`Next: follow ${join(projectRoot, 'docs', 'module-tutorial.md')}`)
  // Outside a clone, npx can't find the clone's CLI.
  const peerlab = isInstalled ? 'npx peerlab' : `node ${formatArgument(join(projectRoot, 'cli', 'bin', 'peerlab.js'))}`
  out.line(`Run it:       ${peerlab} run ${name} --seed 7`)
  out.line(`Change it:    edit solutions/${name}/relay.ts, then ${peerlab} module starter ${name}`)
  out.line(`Check it:     ${peerlab} module check ${name}`)
  out.line(`Present it:   ${isInstalled ? `${packageManagerOf(folder).install}, then ` : ''}${peerlab} start ${name}`)
}

/** Returns the template's files under the new name, with a starter that's generated from the solution. */
function exampleFiles(name: string): Map<string, string> {
  const title = name.charAt(0).toUpperCase() + name.slice(1).replaceAll('-', ' ')
  const fill = (text: string): string => text.replaceAll('new-module', name).replaceAll('New module', title)
  const files = new Map(
    filesIn(templateDir).map((path) => [fill(path), fill(readFileSync(join(templateDir, path), 'utf8'))]),
  )
  const solutionPath = `solutions/${name}/relay.ts`
  const manifestPath = `labs/${name}/manifest.json`
  const solution = files.get(solutionPath)
  if (solution === undefined) {
    throw new UsageError(
      "This copy of Peerlab comes from a student repository, so it doesn't include the example module.",
      'Add --empty, or install the full package.',
    )
  }
  const starter = generateStarter(solution, solutionPath)!
  const manifest = files.get(manifestPath)!.replace('"starter": {}', `"starter": { "relay.ts": "${blobId(starter)}" }`)
  files.set(...labVitestFile({ id: name })).set(...labTestFile(JSON.parse(manifest) as Manifest))
  return files.set(`labs/${name}/relay.ts`, starter).set(manifestPath, manifest)
}

/** The shell command that makes a directory the workspace for later commands. On Windows, it's for PowerShell. */
function workspaceCommand(folder: string): string {
  return process.platform === 'win32'
    ? `$env:PEERLAB_WORKSPACE = '${folder.replaceAll("'", "''")}'`
    : `export PEERLAB_WORKSPACE='${folder.replaceAll("'", `'\\''`)}'`
}

function checkFolder(folder: string): void {
  if (isInstalled || !isWithin(projectRoot, folder)) return
  throw new UsageError(
    "Can't create a standalone module inside a clone of Peerlab.",
    'Use an empty directory outside it (see docs/module-tutorial.md), or add the module to the course (see CONTRIBUTING.md).',
  )
}

function checkName(name: string): void {
  if (!moduleNamePattern.test(name)) {
    const suggested = name
      .toLowerCase()
      .replace(/[^a-z\d]+/g, '-')
      .replace(/^-+|-+$/g, '')
    throw new UsageError(
      `Invalid module name "${name}". Use lowercase letters, digits, and single hyphens, starting with a letter.`,
      `For example: npx peerlab module new ${moduleNamePattern.test(suggested) ? suggested : 'relays'}`,
    )
  }
  const isTaken = scenarios.some(({ id }) => id === name) || readPackagedManifests().some(({ id }) => id === name)
  if (isTaken)
    throw new UsageError(`A scenario or lab named "${name}" already exists.`, 'Choose a different module name.')
}

/** Returns paths relative to the directory, with forward slashes. */
function filesIn(folder: string): readonly string[] {
  return filesUnder(folder)
    .map((path) => relative(folder, path).replaceAll('\\', '/'))
    .sort()
}
