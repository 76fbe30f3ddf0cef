import { join } from 'node:path'
import { isFile } from '../shared/list-files.ts'
import { importCandidates } from './labs/source-rules.ts'

/**
 * Resolves a relative import in a user's code as TypeScript does, because esbuild and Vite prefer a compiled `.js` file
 * to its source. Returns undefined for any other import, which the bundler should resolve itself.
 */
export function findSource(specifier: string, dir: string): string | undefined {
  if (!/^\.\.?(?:\/|$)/.test(specifier) || /[\\/]node_modules(?:[\\/]|$)/.test(dir)) return undefined
  const file = importCandidates(`${dir}/${specifier}`).find(isFile)
  return file !== undefined && /\.[cm]?ts$/.test(file) ? join(file) : undefined
}
