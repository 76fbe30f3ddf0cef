import { existsSync, readdirSync } from 'node:fs'
import { join, relative, sep } from 'node:path'
import { foldersOf } from '../../grading/lab/lab-folders.ts'
import type { Manifest } from '../../grading/lab/manifest.ts'
import { isInstalled, projectRoot } from '../../shared/project.ts'

/** What students get of the project: what runs the decks, the labs and the checks. */
const rooms = ['engine', 'course', 'recording', 'shared', 'cli', 'slides', 'stage', 'tests/labs']
const topFiles = [
  '.editorconfig',
  '.gitattributes',
  '.npmrc',
  '.oxfmtrc.json',
  'LICENSE',
  'labs/LICENSE',
  'package-lock.json',
  'tests/support/browsers-apart.ts',
  'tsconfig.json',
  'vitest.config.ts',
]
/** What tools have made, the solution of the module that `init --module` writes, and tests of what students do not get. */
const leftOut = /^(?:node_modules|dist|solutions|coverage|.*\.test\.ts|.*\.log|.*\.tsbuildinfo)$/
/** Of the labs' own tests one file is what students run. */
const kept = 'tests/labs/labs.test.ts'

/** The paths of all files that are copied as they are, from the project on, with / between folders. Sorted. */
export function copiedFiles(manifests: readonly Manifest[]): string[] {
  const names = rooms.flatMap((room) => filesIn(room))
  const labs = manifests.flatMap(({ id }) => [
    ...filesIn(`labs/${id}/contract`),
    `labs/${id}/README.md`,
    `labs/${id}/manifest.json`,
  ])
  return [...new Set([...names, kept, ...topFiles, ...labs])].sort()
}

/** What labs of other modules need to run, without their solutions: by the path that it gets, the file. */
export function moduleFiles(manifests: readonly Manifest[]): ReadonlyMap<string, string> {
  const files = manifests.flatMap(({ id, module }) => {
    const { root } = foldersOf(id)
    if (root === projectRoot) return []
    const folders = [`labs/${id}/contract`, 'protocols', 'scenarios', `slides/${module}`]
    return folders.flatMap((folder) => filesIn(folder, root)).map((path) => [path, join(root, path)] as const)
  })
  return new Map(files)
}

function filesIn(folder: string, root = projectRoot): string[] {
  if (!existsSync(join(root, folder))) return [] // a package has no tests
  return readdirSync(join(root, folder), { withFileTypes: true }).flatMap((entry) => {
    if (entry.name.startsWith('.') || leftOut.test(entry.name)) return []
    const path = `${folder}/${entry.name}`
    if (entry.isDirectory()) return filesIn(path, root)
    return entry.isFile() ? [path] : []
  })
}

/** Whether a path is a folder, or in it. */
export function isWithin(folder: string, path: string): boolean {
  const way = relative(folder, path)
  return way === '' || (way !== '..' && !way.startsWith(`..${sep}`) && !/^(?:[a-z]:|[\\/])/i.test(way))
}

/** package.json with the commands of a student; what must agree with the lock file stays. */
export function studentPackage(text: string): string {
  const { devDependencies, ...all } = JSON.parse(text) as { readonly devDependencies: object }
  const scripts = {
    start: 'peerlab start',
    practice: 'vite slides/practice --open',
    test: 'peerlab grade',
    'test:labs': 'node tests/labs/run.js',
  }
  return `${JSON.stringify({ ...all, scripts, devDependencies }, null, 2)}\n`
}

/** With a package there is no lock file, so that any system gets what it needs. */
const install = isInstalled ? 'npm install' : 'npm ci'

export const studentIgnore = `node_modules/
dist/
.slidev/
.peerlab/
*.log
.DS_Store
`

export const workflowFile = '.github/workflows/labs.yml'

export const studentWorkflow = `# Checks the labs at each push. Red until all tasks of all graded labs are solved.
name: Labs

on:
  push:
  workflow_dispatch:

permissions:
  contents: read

jobs:
  labs:
    runs-on: ubuntu-latest
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 22${isInstalled ? '' : '\n          cache: npm'}
      - run: ${install}
      - run: npx peerlab grade
`

/** A file that a student can read, and how much of a solution it has. */
export interface Readable {
  readonly lab: string
  readonly path: string
  /** Of the solution's own fingerprints, 0 to 1. */
  readonly share: number
}

export function studentReadme(manifests: readonly Manifest[], readable: readonly Readable[]): string {
  return `# Peerlab: learn peer-to-peer networking by running it

You need ${isInstalled ? 'Node 22.13 or newer' : 'git and any Node with npm; the right Node comes with the packages'}. In PowerShell
write \`npm.cmd\` and \`npx.cmd\`. Once:

\`\`\`sh
${install}
npx peerlab doctor
\`\`\`

| | |
|---|---|
| \`npx peerlab start\` | the decks, in the browser |
| \`npx peerlab lab list\` | the labs, and your progress |
| \`npx peerlab lab watch ${manifests[0]?.id ?? ''}\` | checks your file each time you save it |
| \`npm run practice\` | the same in the browser, with an editor |
| \`npx peerlab lab hint ${manifests[0]?.id ?? ''}\` | one more hint |
| \`npx peerlab run gossip --lab 03-gossip --seed 1\` | a run with your own code |
| \`npx peerlab grade\` | your points in the public networks |

## Labs

| lab | | you edit |
|---|---|---|
${manifests.map(labRow).join('\n')}

Only your files in \`labs/\` are graded. Your instructor judges them with a separate copy of everything else, in networks that you do
not know, so changing the checks only changes what you see.

## Getting updates

When your instructor adds or corrects a lab, commit your work, and then run:

\`\`\`sh
git pull --no-rebase --no-edit
${install}
\`\`\`

## What is not here

The solutions, the known mistakes and the history. ${isInstalled ? '`node_modules/peerlab`' : 'This folder'} has the whole engine, because
the decks run on it, with protocols of its own:

${readableLines(readable)}

You may read them to understand them; the course shows them too. But do not hand in copies: your instructor
sees how similar each hand-in is to the solution, to the engine's protocols, and to other hand-ins.
`
}

function labRow({ id, title, files }: Manifest): string {
  const paths = files.map((file) => `\`labs/${id}/${file}\``)
  return `| [${id}](labs/${id}/README.md) | ${title} | ${paths.join(', ')} |`
}

function readableLines(readable: readonly Readable[]): string {
  if (readable.length === 0) return 'None of its files resembles a solution.'
  const rows = readable.map(({ lab, path, share }) => `| ${lab} | \`${path}\` | ${Math.round(share * 100)} % |`)
  return ['| lab | file | of the solution |', '|---|---|---|', ...rows].join('\n')
}
