/**
 * Enforces the dependency direction between the repository's layers. This needs a custom rule, because a pattern on the
 * import specifier can't tell which layer `../..` resolves to.
 */
import { isBuiltin } from 'node:module'
import path from 'node:path'
import type { Node, Rule } from './rule.ts'

const direction = 'Imports in engine/ go one way: core ← crypto ← layers ← protocols, measures ← framework ← scenarios.'
const moveDownAdvice = 'Move the shared code to a lower layer, or pass it as an argument.'
const labTools =
  'It exports the types Host, Protocol, Message, Command, Data, Address, Random, Storage, and Millis, as well as RepeatingTimer, ' +
  'Requests, RelayClient, sha256, sign, and verify. You implement everything else.'

// Layers with an import allowlist. A trailing / marks a directory, * matches one path segment, and own/ stands for the
// layer's own directory.
const allowlists = [
  { layer: 'engine/core/', allow: ['engine/core/', '@noble/hashes', 'cborg'] },
  {
    layer: 'engine/crypto/',
    allow: [
      'engine/core/',
      'engine/crypto/',
      '@noble/ciphers',
      '@noble/curves',
      '@noble/hashes',
      '@noble/post-quantum',
    ],
  },
  { layer: 'engine/layers/', allow: ['engine/core/', 'engine/crypto/', 'engine/layers/'] },
  {
    layer: 'engine/protocols/',
    allow: ['engine/core/', 'engine/crypto/', 'engine/layers/', 'engine/protocols/'],
  },
  { layer: 'engine/measures/', allow: ['engine/core/', 'engine/measures/'] },
  { layer: 'engine/framework/', allow: ['engine/core/', 'engine/measures/', 'engine/framework/'] },
  {
    layer: 'engine/scenarios/',
    allow: [
      'engine/core/',
      'engine/crypto/',
      'engine/layers/',
      'engine/protocols/',
      'engine/measures/',
      'engine/framework/',
      'engine/scenarios/',
    ],
  },
  { layer: 'engine/judging/subject/', allow: ['engine/core/', 'engine/judging/subject/'] },
  {
    layer: 'engine/judging/',
    allow: [
      'engine/core/',
      'engine/crypto/',
      'engine/layers/',
      'engine/measures/',
      'engine/protocols/',
      'engine/framework/',
      'engine/scenarios/',
      'engine/judging/',
      '@noble/hashes',
    ],
  },
  { layer: 'engine/testing/', allow: ['engine/core/', 'engine/judging/', 'engine/testing/', 'vitest'] },
  { layer: 'engine/lab.ts', allow: ['engine/core/', 'engine/crypto/', 'engine/layers/', '@noble/hashes'] },
  { layer: 'engine/capstone.ts', allow: ['engine/protocols/'] },
  { layer: 'engine/index.ts', allow: ['engine/'] },
  { layer: 'engine/api-reference.ts', allow: ['engine/'] },
  { layer: 'labs/*/contract/', allow: ['own/', '@peerlab/engine', '@peerlab/engine/judging', '@noble/hashes'] },
  { layer: 'labs/17-full-node/', allow: ['own/', '@peerlab/engine/lab', '@peerlab/engine/capstone'] },
  { layer: 'labs/17-full-node-challenge/', allow: ['own/', '@peerlab/engine/lab', '@peerlab/engine/capstone'] },
  { layer: 'labs/*/', allow: ['own/', '@peerlab/engine/lab'] },
  { layer: 'solutions/*/mistakes.ts', allow: ['@peerlab/engine/judging'] },
  { layer: 'solutions/*/valid-designs.ts', allow: ['@peerlab/engine/judging'] },
  { layer: 'solutions/*/opponents.ts', allow: ['@peerlab/engine/judging'] },
  { layer: 'solutions/17-full-node/', allow: ['own/', '@peerlab/engine/lab', '@peerlab/engine/capstone'] },
  { layer: 'solutions/17-full-node-challenge/', allow: ['own/', '@peerlab/engine/lab', '@peerlab/engine/capstone'] },
  { layer: 'solutions/*/', allow: ['own/', '@peerlab/engine/lab'] },
]

const publicOnly =
  "Import it from '@peerlab/engine' or its /protocols, /measures, /scenarios, or /judging entry point. Add an export there if needed."
const checksAdvice =
  'Checks also run in browsers, with no test runner. Take dependencies as arguments, and return findings as plain data.'

const shared = 'Code that the CLI and the slides share belongs in compiler/, course/, network/, or recording/.'

/** Matches engine paths that aren't public entry points. */
const engineInternals = /^(?:@peerlab\/)?engine\/(?!(?:judging|measures|protocols|scenarios|testing)$)./

/** The CLI's layers, from lowest to highest. Each layer imports only from itself and from lower layers. */
const cliLayers = [
  'shared',
  'grading',
  'labs',
  'class',
  'simulate',
  'node',
  'present',
  'setup',
  'commands',
  'main.ts',
  'bin',
  'vitest',
]

/** The directories of ui/, from lowest to highest. */
const uiLayers =
  'build styles page sandbox room arena figures charts votes player labs views demo drawing pictures debugger dashboard public'.split(
    ' ',
  )

/**
 * The private parts of ui/ that a few built-in modules use, to drive the live session or to draw over a built-in view.
 * They change too often to promise them to authors.
 */
const privateUiForModules = [
  'dashboard/',
  'demo/presented/',
  'labs/',
  'player/run-',
  'room/',
  'views/network/(?:link-opacity|places)',
  'views/world',
  'votes/(?:strings|use-|VoteInvitation|votes)',
]

const browserDirection = `Imports go one way: ui ← slides ← apps. ${moveDownAdvice}`

/** Layers with an import denylist. */
const denylists: readonly { layer: string; except?: RegExp; deny: RegExp; advice: string }[] = [
  {
    layer: 'tests/engine/',
    deny: /^@peerlab\/engine\/(?!(?:judging|measures|protocols|scenarios|testing)$)./,
    advice: "Import internals by their path: '../../engine/…'.",
  },
  { layer: 'tests/', except: /^tests\/engine\//, deny: engineInternals, advice: publicOnly },
  { layer: 'cli/', deny: engineInternals, advice: publicOnly },
  {
    layer: 'shared/',
    deny: /^(?!shared\/|node:|@exodus\/bytes\/)/,
    advice: "Shared helpers can import only each other, Node's built-in modules, and the text decoder.",
  },
  {
    layer: 'cli/migrations/labs/',
    deny: /^(?!shared\/|@exodus\/bytes\/)/,
    advice: 'The compiler and the practice site use these migrations, so import only from shared/.',
  },
  {
    layer: 'stage/',
    deny: /^(?:apps|cli|engine|slides|ui|labs|tests)\//,
    advice: 'Pass the dependency to the stage server as an argument.',
  },
  { layer: 'cli/', deny: /^(?:apps|slides|ui)\//, advice: shared },
  { layer: 'cli/', deny: /^(?:tools|tests)\//, advice: "The package doesn't include it." },
  ...oneWay('cli', cliLayers),
  ...oneWay('network', ['wire', 'node', 'host']),
  { layer: 'course/', deny: /^(?:network|recording|stage)\//, advice: moveDownAdvice },
  { layer: 'compiler/', deny: /^(?:course|network|recording|stage)\//, advice: moveDownAdvice },
  { layer: 'network/', deny: /^(?:compiler|course|recording|stage)\//, advice: moveDownAdvice },
  ...['compiler/', 'course/', 'network/', 'recording/'].flatMap((layer) => [
    // That file provides the labs' entry points to their code.
    { layer, except: /^compiler\/runtime\/libraries\.ts$/, deny: engineInternals, advice: publicOnly },
    // Every reader of lab files needs their migrations.
    {
      layer,
      deny: /^(?:apps|cli(?!\/migrations\/labs\/)|slides|ui|labs|tests)\//,
      advice: 'Pass the dependency as an argument.',
    },
  ]),
  ...['apps/', 'slides/', 'ui/'].flatMap((layer) => [
    { layer, deny: /^cli\//, advice: shared },
    // The lab entry point is also allowed here, because the practice site provides it to the code in its editor.
    {
      layer,
      deny: /^(?:@peerlab\/)?engine\/(?!(?:lab|capstone|judging|measures|protocols|scenarios)$)./,
      advice: publicOnly,
    },
  ]),
  { layer: 'slides/', deny: /^apps\//, advice: browserDirection },
  {
    layer: 'slides/',
    except: /^slides\/\D/,
    deny: new RegExp(`^(?:peerlab/)?ui/(?!${privateUiForModules.join('|')})`),
    advice: "Import it from '@peerlab/ui/components', /figures, /charts, /player, or /pictures. See ui/public/.",
  },
  { layer: 'ui/', deny: /^@peerlab\/ui\//, advice: 'Inside ui/, import the file by its relative path.' },
  { layer: 'ui/', deny: /^(?:apps|(?:@peerlab\/)?slides)\//, advice: browserDirection },
  { layer: 'ui/', deny: /^[@#]slidev\//, advice: 'It also runs without Slidev. Use useSlide() from ui/page/host.ts.' },
  ...oneWay('ui', uiLayers),
]

function oneWay(dir: string, layers: readonly string[]): { layer: string; deny: RegExp; advice: string }[] {
  return layers.slice(0, -1).map((layer, index) => ({
    layer: `${dir}/${layer}`,
    deny: new RegExp(`^${dir}/(?:${layers.slice(index + 1).join('|')})(?:/|$)`),
    advice: `Imports in ${dir}/ go one way: ${layers.join(' ← ')}. ${moveDownAdvice}`,
  }))
}

export const importDirection: Rule = {
  meta: { type: 'problem', schema: [], docs: { description: 'enforce the dependency direction between layers' } },
  create(context) {
    const file = path.relative(context.cwd, context.physicalFilename).replaceAll(path.sep, '/')
    const check = (source: (Node & { readonly value?: unknown }) | null): void => {
      if (typeof source?.value !== 'string') return
      const message = checkImport(file, source.value)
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

/** Returns the lint message for a forbidden import, or `undefined` if the import is allowed. */
export function checkImport(file: string, specifier: string): string | undefined {
  const target = resolveImport(file, specifier)
  const [own, other] = [file, target].map((each) => /^(?:slides\/\d|apps\/)[^/]+\//.exec(each)?.[0])
  if (own !== undefined && other !== undefined && own !== other && path.dirname(own) === path.dirname(other))
    return `${own} may not import '${specifier}', which belongs to ${other}. Move the shared code to ui/.`
  if (file.startsWith('ui/') && !uiLayers.includes(file.split('/')[1]!))
    return `${file} is outside the layers of ui/. Move it, or add its layer to tools/lint/import-direction.ts.`
  for (const { layer, except, deny, advice } of denylists) {
    if (!file.startsWith(layer) || except?.test(file) || !deny.test(target)) continue
    return `${layer} may not import '${specifier}'. ${advice}`
  }
  if (/^(?:labs|solutions)\/message-board\//.test(file)) {
    const isOutside = specifier.startsWith('.') ? !target.includes('/message-board/') : /^@?peerlab\b/.test(specifier)
    return isOutside
      ? `The message board may not import '${specifier}', because it has to work without Peerlab.`
      : undefined
  }
  if (/^labs\/.*(?:\.test\.ts|\/vitest\.config\.mts)$/.test(file)) return undefined // A lab's tests are never graded.
  const found = allowlists.find((candidate) => matchLayer(file, candidate.layer) !== undefined)
  if (found === undefined) return file.startsWith('engine/') ? unknownLayerMessage(file) : undefined
  const { layer, allow } = found
  if (allow.some((allowed) => isIn(target, allowed === 'own/' ? matchLayer(file, layer)! : allowed))) return undefined
  if (layer === 'labs/*/contract/')
    return `A lab's checks may not import '${specifier}', only ${allow.join(', ')}. ${checksAdvice}`
  if (!file.startsWith('engine/')) {
    return `A lab file may not import '${specifier}', only from its own directory and from '@peerlab/engine/lab'. ${labTools}`
  }
  return `${layer} may not import '${specifier}', only ${allow.join(', ')}. ${adviceInEngine(target)}`
}

function adviceInEngine(target: string): string {
  if (target.startsWith('node:')) return 'The engine also runs in browsers. Pass the value as an argument from cli/.'
  if (target.startsWith('@peerlab/engine')) return 'Inside the engine, import the file by its relative path.'
  if (target.startsWith('engine/')) return `${direction} ${moveDownAdvice}`
  return `The engine must not depend on more packages, or on the slides, CLI, labs, or tests. ${moveDownAdvice}`
}

function unknownLayerMessage(file: string): string {
  return (
    `${file} is outside the engine's layers. Move it to core, crypto, layers, protocols, measures, framework, scenarios, judging, or testing, ` +
    'or add its layer to tools/lint/import-direction.ts.'
  )
}

// If the file is in this layer, returns the layer's concrete path, such as labs/03-gossip/ for labs/*/.
function matchLayer(file: string, layer: string): string | undefined {
  const pattern = `^${layer.replace('.', '\\.').replace('*', '[^/]+')}${layer.endsWith('/') ? '' : '$'}`
  return new RegExp(pattern).exec(file)?.[0]
}

function isIn(target: string, allowed: string): boolean {
  return target === allowed || target.startsWith(allowed.endsWith('/') ? allowed : `${allowed}/`)
}

/** Resolves an import specifier to a repository path, a package name, or `node:…`. */
function resolveImport(file: string, specifier: string): string {
  if (specifier.startsWith('.')) return path.posix.join(path.posix.dirname(file), specifier)
  return isBuiltin(specifier) && !specifier.startsWith('node:') ? `node:${specifier}` : specifier
}
