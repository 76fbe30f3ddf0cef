import { existsSync } from 'node:fs'
import { basename, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { runInNewContext } from 'node:vm'
import { build, type BuildFailure, type BuildOptions, type Message, type Metafile, type OutputFile } from 'esbuild'
import { fileKinds } from '../../shared/file-limits.ts'
import { exposeState, exposeStateToDebugger } from './expose-state.ts'
import { followLinks } from './follow-links.ts'
import { labBuildOptions, labPrefix, scriptFormat, withoutLabPrefix, type BuildHost } from './lab-build.ts'
import { LabProblem, readLabFile } from './lab-file.ts'
import { editScript, toLabScript, type LabScript } from './lab-script.ts'
import { labLibrary } from './source-rules.ts'

/** A lab's files, bundled as an ES module with an inline source map. */
export interface Bundle {
  readonly code: string
}

type ResolveLibrary = BuildHost['resolveLibrary']

const projectRoot = fileURLToPath(new URL('../..', import.meta.url))

const foreignFileProblem = `can't bundle the code: a lab may import only "${labLibrary}" and files in its own directory`

/**
 * Bundles a lab as an ES module for this process. {@link labLibrary} stays external, so that it's only loaded once for
 * all runs. Any other import from outside the lab's directory is rejected, which stops students from submitting the
 * engine's own protocol.
 */
export async function bundleLab(dir: string, file: string): Promise<Bundle> {
  const library: ResolveLibrary = (name) => ({ path: import.meta.resolve(name), external: true })
  const [output] = await bundleWith(
    { format: 'esm', sourcemap: 'inline', define: hideNodeGlobals() },
    library,
    dir,
    file,
  )
  return { code: exposeState(output!.text, labPrefix) }
}

/** Bundles a lab as a self-contained script, for a realm that has no module loader. */
export async function bundleScript(dir: string, file: string): Promise<LabScript> {
  return editScript(await bundlePlainScript(dir, file), (code, shifts) => exposeState(code, labPrefix, shifts))
}

/** Returns the same code as {@link bundleScript}, along with the debugger's copy. */
export async function bundleForPlayer(dir: string, file: string): Promise<{ code: string; debugCode: string }> {
  const { code } = await bundlePlainScript(dir, file)
  return { code: exposeState(code, labPrefix), debugCode: exposeStateToDebugger(code, labPrefix) }
}

async function bundlePlainScript(dir: string, file: string): Promise<LabScript> {
  const library: ResolveLibrary = (name) => ({ path: join(projectRoot, 'engine', `${basename(name)}.ts`) })
  return toLabScript(await bundleWith(scriptFormat, library, dir, file))
}

/** Renames the globals that the grader doesn't provide. Clocks and randomness stay, because `run --check` reports them. */
function hideNodeGlobals(): Record<string, string> {
  const standard = runInNewContext('Object.getOwnPropertyNames(globalThis)') as string[]
  const kept = [...standard, 'TextEncoder', 'TextDecoder', 'structuredClone', 'btoa', 'atob', 'performance', 'crypto']
  const hidden = Object.getOwnPropertyNames(globalThis).filter(
    (name) => /^[a-z]\w*$/i.test(name) && !kept.includes(name),
  )
  return Object.fromEntries(
    [...hidden, 'Intl', 'WebAssembly', 'SharedArrayBuffer', 'Atomics'].flatMap((name) =>
      ['', 'globalThis.'].map((scope) => [scope + name, `${scope}peerlab$${name}`]),
    ),
  )
}

/** Returns esbuild's output files: either the code alone, or the source map followed by the code. */
async function bundleWith(
  formatOptions: BuildOptions,
  resolveLibrary: ResolveLibrary,
  dir: string,
  file: string,
): Promise<readonly OutputFile[]> {
  const main = existsSync(dir) ? followLinks(dir, file) : file
  if (main === undefined)
    throw new LabProblem(`${file} is a symlink to a file outside its directory, so submit the file itself instead`)
  if (!existsSync(join(dir, main)))
    throw new LabProblem(`couldn't find ${file} (the lab's main file must have this name)`)
  const host: BuildHost = {
    build,
    workingDir: join(projectRoot, 'compiler'),
    realPath: (path) => followLinks(dir, path),
    exists: (path) => existsSync(join(dir, path)),
    read: (path) => readSource(dir, path),
    resolveLibrary,
  }
  try {
    const { outputFiles, metafile } = await build(labBuildOptions(file, formatOptions, host))
    if (hasForeignInput(metafile)) throw new LabProblem(foreignFileProblem)
    return outputFiles
  } catch (error) {
    const { errors } = error as Partial<BuildFailure>
    if (errors === undefined) throw error
    if (!errors.every(isAboutOwnCode)) throw new LabProblem(foreignFileProblem)
    throw new LabProblem(errors.slice(0, 3).map(formatBuildError).join('\n'))
  }
}

/**
 * Denies by default: every input must be a file that our plugin loaded, the library that it resolved, or something
 * that the library imports. A file that esbuild found by itself is none of these, because no import leads to it.
 */
function hasForeignInput({ inputs }: Metafile): boolean {
  const allowed = new Set(Object.keys(inputs).filter(isLabPath))
  for (const path of allowed) {
    for (const imported of inputs[path]!.imports) if (!imported.external) allowed.add(imported.path)
  }
  return Object.keys(inputs).some((path) => !allowed.has(path))
}

/** Any other error could quote a foreign file, or reveal whether one exists. */
function isAboutOwnCode({ id, text, location, pluginName }: Message): boolean {
  const isFailedSearch = id === 'empty-glob' || text.startsWith('Could not resolve')
  return pluginName !== '' || (isLabPath(location?.file ?? '') && !isFailedSearch)
}

function readSource(dir: string, name: string): ReturnType<BuildHost['read']> {
  try {
    return readLabFile(join(dir, followLinks(dir, name)!), name, fileKinds.labCode.maxBytes)
  } catch (error) {
    if (error instanceof LabProblem) return { problem: error.message }
    throw error
  }
}

function isLabPath(path: string): boolean {
  return path.startsWith(labPrefix)
}

/**
 * Formats a build error. An import path can contain newlines, which we remove so that it can't inject lines into a
 * report.
 */
function formatBuildError({ text: rawText, location }: Message): string {
  const text = rawText.replace(/\s*[\n\r\u2028\u2029]\s*/g, ' ')
  if (location === null) return text
  const line = location.lineText.trim()
  const position = `${withoutLabPrefix(location.file)}:${location.line}:${location.column + 1}`
  return `${position}: ${text}${line === '' ? '' : `\n    ${line}`}`
}
