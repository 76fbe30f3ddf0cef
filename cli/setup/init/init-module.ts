import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'
import { scenarios } from '@peerlab/engine'
import { isWithin } from '../student-repo/student-files.ts'
import type { Context } from '../../shared/context.ts'
import { WrongUse } from '../../shared/failure.ts'
import { formatArgument } from '../../shared/format.ts'
import { readPackagedManifests } from '../../grading/lab/manifest.ts'
import { blobId, keepStarter } from '../../grading/lab/starter.ts'
import { isInstalled, projectRoot, workspaceRoot } from '../../shared/project.ts'
import { writeModulePackage } from '../../shared/module-package.ts'
import { tsconfig } from '../../labs/workspace/workspace-files.ts'

const ignored = 'node_modules/\n.peerlab/\n.slidev/\ndist/\n'

/** A small module that works: its files have the places that they have in every module. */
const example = join(import.meta.dirname, 'new-module')

/** As a scenario's id. */
const moduleName = /^[a-z][a-z\d]*(?:-[a-z\d]+)*$/

/** `peerlab init --module relays`: writes a protocol, a scenario, a deck with a view, and a lab, to be changed. */
export function initModule({ out }: Context, folder: string, name: string): void {
  checkFolder(folder)
  checkName(name)
  const title = name.charAt(0).toUpperCase() + name.slice(1).replaceAll('-', ' ')
  const named = (text: string): string => text.replaceAll('new-module', name).replaceAll('New module', title)
  const files = filesIn(example).map((path): [path: string, text: string] => [
    named(path),
    named(readFileSync(join(example, path), 'utf8')),
  ])
  const there = files.find(([path]) => path.includes(name) && existsSync(join(folder, path)))
  if (there !== undefined)
    throw new WrongUse(`${there[0]} is there already, and nothing is written over.`, 'Choose a different name.')
  const lab = `labs/${name}`
  const starter = files.find(([path]) => path === `${lab}/relay.ts`)![1]
  const written = files.filter(([path]) => !existsSync(join(folder, path)))
  const besides = [['tsconfig.json', tsconfig(folder)] as const, ['.gitignore', ignored] as const]
  for (const [path, text] of [...written, ...besides.filter(([path]) => !existsSync(join(folder, path)))]) {
    const file = join(folder, path)
    mkdirSync(dirname(file), { recursive: true })
    writeFileSync(file, text.replace('"starter": {}', `"starter": { "relay.ts": "${blobId(starter)}" }`))
  }
  keepStarter(starter, folder)
  writeModulePackage(folder, name)
  out.line(`The module ${name} is in ${folder}:`)
  for (const [path] of written.filter(([path]) => !path.includes('/contract/'))) out.line(`  ${path}`)
  out.line()
  // An installed package finds the module from the current directory, but a clone only looks in its workspace.
  const isFound = relative(workspaceRoot, folder) === '' || (isInstalled && !process.env['PEERLAB_WORKSPACE'])
  if (!isFound) out.line(`Select it:    ${workspaceCommand(folder)}`)
  // Outside a clone, npx can't find the clone's CLI.
  const peerlab = isInstalled ? 'npx peerlab' : `node ${formatArgument(join(projectRoot, 'cli', 'bin', 'peerlab.js'))}`
  out.line(`Run it:       ${peerlab} run ${name} --seed 7`)
  out.line(`Check it:     ${peerlab} course check ${name}`)
  out.line(`Present it:   npm install, then ${peerlab} start ${name}`)
}

/** The shell command that makes a directory the workspace for later commands. On Windows, it's for PowerShell. */
function workspaceCommand(folder: string): string {
  return process.platform === 'win32'
    ? `$env:PEERLAB_WORKSPACE = '${folder.replaceAll("'", "''")}'`
    : `export PEERLAB_WORKSPACE='${folder.replaceAll("'", `'\\''`)}'`
}

function checkFolder(folder: string): void {
  if (isInstalled || !isWithin(projectRoot, folder)) return
  throw new WrongUse(
    'This is a clone of Peerlab, and a module of your own needs no clone.',
    'Install Peerlab in an empty folder (docs/writing-modules.md), or add a module to the course (CONTRIBUTING.md).',
  )
}

function checkName(name: string): void {
  if (!moduleName.test(name)) {
    const suggested = name
      .toLowerCase()
      .replace(/[^a-z\d]+/g, '-')
      .replace(/^-+|-+$/g, '')
    throw new WrongUse(
      `--module cannot be "${name}": a name has small letters, digits and single hyphens.`,
      `For example: npx peerlab init --module ${moduleName.test(suggested) ? suggested : 'relays'}`,
    )
  }
  const isTaken = scenarios.some(({ id }) => id === name) || readPackagedManifests().some(({ id }) => id === name)
  if (isTaken) throw new WrongUse(`There is a scenario or a lab "${name}" already.`, 'Choose a different name.')
}

/** From the folder on, with / between folders. */
function filesIn(folder: string): readonly string[] {
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) =>
      join(entry.parentPath, entry.name)
        .slice(folder.length + 1)
        .replaceAll('\\', '/'),
    )
    .sort()
}
