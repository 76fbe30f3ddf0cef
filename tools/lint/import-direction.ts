/**
 * Who may import what: the rooms of the repository and the one direction between them. A rule of our own, because a
 * pattern on the text of an import cannot tell which room `../..` leads to.
 */
import { isBuiltin } from 'node:module'
import path from 'node:path'
import type { Node, Rule } from './rule.ts'

const direction = 'Imports in engine/ go one way: core ← crypto ← layers ← protocols, measures ← scenarios.'
const lower = 'Move what both need to a lower room, or take it as an argument.'
const labTools =
  'It has the types Host, Protocol, Message, Command, Data, Address, Random, Storage and Millis, and Pacemaker, ' +
  'Requests, RelayClient, sha256, sign and verify; the rest is yours to write.'

// Rooms with a list of all that they may import. A path that ends with / is a folder, * stands for one name, and own/
// for the room itself.
const closed = [
  { room: 'engine/core/', may: ['engine/core/', '@noble/hashes', 'cborg'] },
  {
    room: 'engine/crypto/',
    may: ['engine/core/', 'engine/crypto/', '@noble/ciphers', '@noble/curves', '@noble/hashes', '@noble/post-quantum'],
  },
  { room: 'engine/layers/', may: ['engine/core/', 'engine/crypto/', 'engine/layers/'] },
  { room: 'engine/protocols/', may: ['engine/core/', 'engine/crypto/', 'engine/layers/', 'engine/protocols/'] },
  { room: 'engine/measures/', may: ['engine/core/', 'engine/measures/'] },
  {
    room: 'engine/scenarios/',
    may: [
      'engine/core/',
      'engine/crypto/',
      'engine/layers/',
      'engine/protocols/',
      'engine/measures/',
      'engine/scenarios/',
    ],
  },
  { room: 'engine/judging/subject/', may: ['engine/core/', 'engine/judging/subject/'] },
  {
    room: 'engine/judging/',
    may: [
      'engine/core/',
      'engine/crypto/',
      'engine/measures/',
      'engine/protocols/',
      'engine/scenarios/',
      'engine/judging/',
      '@noble/hashes',
    ],
  },
  { room: 'engine/lab.ts', may: ['engine/core/', 'engine/crypto/', 'engine/layers/', '@noble/hashes'] },
  { room: 'engine/index.ts', may: ['engine/'] },
  { room: 'engine/released-names.ts', may: ['engine/'] },
  { room: 'labs/*/contract/', may: ['own/', '@peerlab/engine', '@peerlab/engine/judging', '@noble/hashes'] },
  { room: 'labs/*/', may: ['own/', '@peerlab/engine/lab'] },
  { room: 'solutions/*/mistakes.ts', may: ['@peerlab/engine/judging'] },
  { room: 'solutions/*/opponents.ts', may: ['@peerlab/engine/judging'] },
  { room: 'solutions/*/', may: ['own/', '@peerlab/engine/lab'] },
]

const publicOnly =
  "Import it from '@peerlab/engine', or from its /protocols, /measures, /scenarios or /judging. What is missing is exported there."
const forContracts =
  'It runs in browsers too and knows no test runner: take what you need as an argument, and return findings as plain data.'

const shared = 'What the command and the slides both need is in course/ or recording/.'

/** What is no entry of the engine's package. */
const engineInside = /^(?:@peerlab\/)?engine\/(?!(?:judging|measures|protocols|scenarios)$)./

/** From lowest to highest. Each layer of the CLI imports only from itself and from the layers before it. */
const cliLayers = ['shared', 'grading', 'labs', 'class', 'simulate', 'present', 'setup', 'commands', 'main.ts', 'bin']

/** Rooms that may import all but this. */
const open: readonly { room: string; but?: RegExp; not: RegExp; instead: string }[] = [
  {
    room: 'tests/engine/',
    not: /^@peerlab\/engine\/(?!(?:judging|measures|protocols|scenarios)$)./,
    instead: "Import internals by their path: '../../engine/…'.",
  },
  { room: 'tests/', but: /^tests\/engine\//, not: engineInside, instead: publicOnly },
  { room: 'cli/', not: engineInside, instead: publicOnly },
  {
    room: 'shared/',
    not: /^(?!shared\/|node:)/,
    instead: "Shared helpers can import only each other and Node's built-in modules.",
  },
  {
    room: 'stage/',
    not: /^(?:cli|engine|slides|labs|tests)\//,
    instead: 'The stage gets what it needs as an argument.',
  },
  { room: 'cli/', not: /^slides\//, instead: shared },
  { room: 'cli/', not: /^(?:tools|tests)\//, instead: "The package doesn't include it." },
  ...cliLayers.slice(0, -1).map((layer, index) => ({
    room: `cli/${layer}`,
    not: new RegExp(`^cli/(?:${cliLayers.slice(index + 1).join('|')})(?:/|$)`),
    instead: `Imports in cli/ go one way: ${cliLayers.join(' ← ')}. ${lower}`,
  })),
  { room: 'slides/', not: /^cli\//, instead: shared },
  ...['course/', 'recording/'].flatMap((room) => [
    { room, not: engineInside, instead: publicOnly },
    { room, not: /^(?:cli|slides|labs|tests)\//, instead: 'It gets what it needs of them as an argument.' },
  ]),
  // What a lab file may import is public as well: the practice site gives it to the code in its editor.
  {
    room: 'slides/',
    not: /^(?:@peerlab\/)?engine\/(?!(?:lab|judging|measures|protocols|scenarios)$)./,
    instead: publicOnly,
  },
]

export const importDirection: Rule = {
  meta: { type: 'problem', schema: [], docs: { description: 'imports between rooms go one way' } },
  create(context) {
    const file = path.relative(context.cwd, context.physicalFilename).replaceAll(path.sep, '/')
    const check = (source: (Node & { readonly value?: unknown }) | null): void => {
      if (typeof source?.value !== 'string') return
      const message = complaint(file, targetOf(file, source.value), source.value)
      if (message !== undefined) context.report({ node: source, message })
    }
    return {
      ImportDeclaration: (node) => check(node.source),
      ExportNamedDeclaration: (node) => check(node.source),
      ExportAllDeclaration: (node) => check(node.source),
      ImportExpression: (node) => check(node.source),
      TSImportType: (node) => check(node.source),
      TSExternalModuleReference: (node) => check(node.expression),
    }
  },
}

/** What is wrong with this import in this file, and what to do instead; undefined = nothing. */
function complaint(file: string, target: string, written: string): string | undefined {
  for (const { room, but, not, instead } of open) {
    if (!file.startsWith(room) || but?.test(file) || !not.test(target)) continue
    return `'${written}' is not for ${room}. ${instead}`
  }
  const found = closed.find((candidate) => held(file, candidate.room) !== undefined)
  if (found === undefined) return file.startsWith('engine/') ? noRoom(file) : undefined
  const { room, may } = found
  if (may.some((allowed) => isIn(target, allowed === 'own/' ? held(file, room)! : allowed))) return undefined
  if (room === 'labs/*/contract/')
    return `A contract may not import '${written}', only ${may.join(', ')}. ${forContracts}`
  if (!file.startsWith('engine/')) {
    return `A lab file imports from '@peerlab/engine/lab' and its own folder, not '${written}'. ${labTools}`
  }
  return `${room} may not import '${written}', only ${may.join(', ')}. ${adviceInEngine(target)}`
}

function adviceInEngine(target: string): string {
  if (target.startsWith('node:')) return 'The engine runs in browsers too: take the value as an argument from cli/.'
  if (target.startsWith('@peerlab/engine')) return 'Inside the engine, import the file itself, by its relative path.'
  if (target.startsWith('engine/')) return `${direction} ${lower}`
  return `The engine needs no more packages and knows nothing of slides, commands, labs and tests. ${lower}`
}

function noRoom(file: string): string {
  return (
    `${file} is in no room of the engine. Put it in core, crypto, layers, protocols, measures, scenarios or judging, ` +
    'or add its room to tools/lint/import-direction.ts.'
  )
}

// The room's own path where it holds the file: labs/03-gossip/ for labs/*/.
function held(file: string, room: string): string | undefined {
  const pattern = `^${room.replace('.', '\\.').replace('*', '[^/]+')}${room.endsWith('/') ? '' : '$'}`
  return new RegExp(pattern).exec(file)?.[0]
}

function isIn(target: string, allowed: string): boolean {
  return target === allowed || target.startsWith(allowed.endsWith('/') ? allowed : `${allowed}/`)
}

/** What an import leads to: a path in the repository, a package, or `node:…`. */
function targetOf(file: string, written: string): string {
  if (written.startsWith('.')) return path.posix.join(path.posix.dirname(file), written)
  return isBuiltin(written) && !written.startsWith('node:') ? `node:${written}` : written
}
