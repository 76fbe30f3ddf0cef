/** The rules for a student's source files. The practice site applies them too, so this file can't use Node's modules. */

/** The package that every lab may import. */
export const labLibrary = '@peerlab/engine/lab'

/** Includes solutions to earlier labs, so only the capstone may import it. */
export const capstoneLibrary = '@peerlab/engine/capstone'

/** A lab's manifest sets the name of its main file, so a submission to another lab can't pass for the capstone. */
const capstoneMainFiles = new Set<string | undefined>(['full-node.ts', 'chain-sync.ts'])

/** The kinds of files that a lab may import from its own directory. */
export const codeFile = /\.(?:[cm]?[jt]s|json)$/

/** Whether Vitest would take a file for a test, going by its name. */
export const isTestFile = (path: string): boolean => /\.(?:test|spec)\.[cm]?[jt]sx?$/.test(path)

/** The error message for a `require()` or `import()` whose path is only known at runtime. */
export const computedPathProblem = "can't import a computed path: write the path out, as in require('./helper.ts')"

/** The bundler's cost grows with the square of the nesting depth. */
const maxNesting = 200

export interface LabImport {
  /** The importing file's path, relative to the lab's directory and with forward slashes. */
  readonly importer: string
  readonly specifier: string
  /** Whether it's an `import()` expression. */
  readonly isDynamic: boolean
  /** The lab's main file, which determines whether {@link capstoneLibrary} is allowed. */
  readonly mainFile?: string | undefined
}

/**
 * Returns a library's name or the path of the imported file, or undefined if the import isn't allowed.
 *
 * @param isLabFile whether a path, relative to the lab's directory, names a file inside that directory
 */
export function resolveImport(
  { importer, specifier, isDynamic, mainFile }: LabImport,
  isLabFile: (path: string) => boolean,
): string | undefined {
  if (specifier === labLibrary || (specifier === capstoneLibrary && capstoneMainFiles.has(mainFile))) return specifier
  if (isDynamic || !specifier.startsWith('.')) return undefined
  const paths = importCandidates(`${importer}/../${specifier}`).map(normalize)
  // A main file that only re-exports its JavaScript namesake doesn't mean to import itself.
  return paths
    .sort((a, b) => Number(a === importer) - Number(b === importer))
    .find((path) => codeFile.test(path) && isLabFile(path))
}

/**
 * Lists the files that an import path can refer to, in TypeScript's order. A source comes before its compiled output,
 * which may be stale, so that we run the code that the editor shows.
 */
export function importCandidates(path: string): string[] {
  const source = path.replace(/\.([cm]?)js$/, '.$1ts')
  return [...new Set([source, path, `${path}.ts`, `${path}.js`, `${path}/index.ts`, `${path}/index.js`])]
}

/**
 * The error message for an import that {@link resolveImport} rejects.
 *
 * @param exists whether a path exists at all, even as a link that leaves the lab's directory
 */
export function importProblem(labImport: LabImport, exists: (path: string) => boolean = () => false): string {
  const { importer, specifier, isDynamic } = labImport
  const path = normalize(`${importer}/../${specifier}`)
  const isAllowed = !isDynamic && /^\.\.?\//.test(specifier) && path !== '' && path.split('/')[0] !== '..'
  if (isAllowed && !exists(path) && resolveImport(labImport, exists) === undefined) {
    const file = normalize(specifier) + (/\.\w+$/.test(specifier) ? '' : '.ts')
    return `can't import "${specifier}": ${file} wasn't found next to ${importer}`
  }
  return `can't import "${specifier}": a lab may import only "${labLibrary}" and files in its own directory`
}

/**
 * Returns an error message if a file is nested too deeply. The depth is an estimate, because brackets in strings and
 * comments count too.
 */
export function nestingProblem(name: string, text: string): string | undefined {
  let depth = 0
  for (const [bracket] of text.matchAll(/[([{}\])]/g)) {
    depth = Math.max(0, depth + ('([{'.includes(bracket) ? 1 : -1))
    if (depth > maxNesting) return `${name} nests brackets more than ${maxNesting} deep: split the code into functions`
  }
  return undefined
}

export function sizeProblem(name: string, size: number, maxBytes: number): string {
  return `${name} is too large (${size.toLocaleString('en-US')} bytes, but the limit is ${maxBytes.toLocaleString('en-US')})`
}

function normalize(path: string): string {
  const segments: string[] = []
  for (const segment of path.split('/')) {
    if (segment === '..' && segments.length > 0 && segments.at(-1) !== '..') segments.pop()
    else if (segment !== '' && segment !== '.') segments.push(segment)
  }
  return segments.join('/')
}
