import { existsSync, mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'
import { parseExpressionAt, type Expression, type ObjectExpression } from 'acorn'
import { messageBoard } from '../../../course/labs/message-board.ts'
import { readBytes } from '../../../shared/read-text.ts'
import { findOwnVitestConfig, vitestConfigFile } from '../../labs/workspace/workspace-files.ts'
import { findInstalledPath, projectRoot } from '../../shared/project.ts'

export const launchFile = '.vscode/launch.json'
export const settingsFile = '.vscode/settings.json'

type Outcome = 'added' | 'unchanged' | 'unreadable'

/** Returns the VS Code debug configurations for a workspace. */
export function launchConfigurations(dir: string): readonly { readonly name: string }[] {
  const root = peerlabFolder(dir)
  const common = {
    type: 'node',
    // The command has to find the failing run before the debugger can attach, which can take a while on a slow machine.
    timeout: 120_000,
    resolveSourceMapLocations: null,
    skipFiles: skippedByDebugger(root),
  }
  const attach = { name: 'Peerlab: attach to lab debug', request: 'attach', address: '127.0.0.1', port: 9229 }
  const launch = {
    name: 'Peerlab: debug this lab',
    request: 'launch',
    program: `${root}/cli/bin/peerlab.js`,
    args: ['lab', 'debug'],
    cwd: '${fileDirname}',
    console: 'integratedTerminal',
    // Only the replay should be debugged, not the grader's processes.
    autoAttachChildProcesses: false,
    // There may be nothing to replay. With `attachSimplePort`, VS Code would keep polling after the command exits.
    serverReadyAction: { pattern: 'Waiting for a debugger', action: 'startDebugging', name: attach.name },
  }
  return [launch, attach].map((configuration) => ({ ...configuration, ...common }))
}

/** Returns the settings for VS Code's Vitest extension in a workspace. */
export function vitestSettings(dir: string): object {
  const config = findOwnVitestConfig(dir) ?? vitestConfigFile
  return {
    // By default, the extension would start Vitest once more for the configuration in each lab's directory.
    'vitest.configSearchPatternInclude': `{${config},${messageBoard.dir}/vitest.config.ts}`,
    'vitest.debugExclude': skippedByDebugger(peerlabFolder(dir)),
  }
}

function peerlabFolder(dir: string): string {
  const path = relative(dir, findInstalledPath(dir) ?? projectRoot).replaceAll('\\', '/')
  return ['${workspaceFolder}', path].filter(Boolean).join('/')
}

function skippedByDebugger(root: string): string[] {
  return ['<node_internals>/**', '**/node_modules/**', `${root}/engine/**`, `${root}/cli/**`]
}

/**
 * Adds any of our configurations that launch.json doesn't have yet. We only insert text, so the user's own
 * configurations, comments, and formatting are preserved.
 *
 * @param mayEdit Whether an existing file may be changed.
 */
export function addLaunchConfigurations(dir: string, mayEdit: boolean): Outcome {
  const configurations = launchConfigurations(dir)
  return createOrEdit(join(dir, launchFile), { version: '0.2.0', configurations }, (text) => {
    const missing = configurations.filter(({ name }) => !text.includes(JSON.stringify(name)))
    return missing.length === 0 || !mayEdit ? text : insertConfigurations(text, missing)
  })
}

/** Like {@link addLaunchConfigurations}, for settings.json. */
export function addVitestSettings(dir: string, mayEdit: boolean): Outcome {
  const settings = vitestSettings(dir)
  return createOrEdit(join(dir, settingsFile), settings, (text) => {
    const missing = Object.entries(settings).filter(([key]) => !text.includes(JSON.stringify(key)))
    if (missing.length === 0 || !mayEdit) return text
    const root = parseObject(text)
    const items = missing.map(([key, value]) => `${newlineOf(text)}  "${key}": ${JSON.stringify(value)}`)
    return root && append(text, root, root.properties.at(-1), items.join())
  })
}

/** @param edit Returns the new text of an existing file, or undefined if the file is invalid. */
function createOrEdit(path: string, content: object, edit: (text: string) => string | undefined): Outcome {
  const text = existsSync(path) ? readBytes(path).toString() : ''
  const edited = text.trim() === '' ? `${JSON.stringify(content, null, 2)}\n` : edit(text)
  if (edited === undefined) return 'unreadable'
  if (edited === text) return 'unchanged'
  mkdirSync(dirname(path), { recursive: true })
  writeFileSync(path, edited)
  return 'added'
}

function insertConfigurations(text: string, configurations: readonly object[]): string | undefined {
  const root = parseObject(text)
  if (root === undefined) return undefined
  const newline = newlineOf(text)
  const items = configurations
    .map((each) => `\n${JSON.stringify(each, null, 2)}`.replaceAll('\n', `${newline}    `))
    .join()
  const list = root.properties.findLast(
    (each) => each.type === 'Property' && each.key.type === 'Literal' && each.key.value === 'configurations',
  )
  if (list?.type !== 'Property')
    return append(text, root, root.properties.at(-1), `${newline}  "configurations": [${items}]`)
  return list.value.type === 'ArrayExpression' ? append(text, list.value, list.value.elements.at(-1), items) : undefined
}

const newlineOf = (text: string): string => (text.includes('\r\n') ? '\r\n' : '\n')

/** Inserts an item after the last one in an object or an array. */
function append(
  text: string,
  container: Expression,
  last: { readonly end: number } | null | undefined,
  item: string,
): string {
  const offset = last?.end ?? container.start + 1
  return `${text.slice(0, offset)}${last ? ',' : ''}${item}${text.slice(offset)}`
}

/** VS Code allows comments and trailing commas, so we parse the file as a JavaScript expression. */
function parseObject(text: string): ObjectExpression | undefined {
  if (text.includes('\ufffd')) return undefined
  try {
    const root = parseExpressionAt(text, 0, { ecmaVersion: 'latest' })
    return root.type === 'ObjectExpression' ? root : undefined
  } catch {
    return undefined
  }
}
