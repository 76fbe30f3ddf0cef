/**
 * `npm run pack:engine [dir]`: compiles `@peerlab/engine` to JavaScript with type declarations, and packs it from a
 * temporary directory with a generated package.json. Within this repository, the engine still runs from source.
 */
import { execFileSync } from 'node:child_process'
import { cpSync, readFileSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, join, resolve } from 'node:path'
import { createTempFolder } from '../../shared/temp-folder.ts'
import { repositoryField, writeManifest } from '../packed-manifest.ts'
import { projectRoot } from '../../shared/project.ts'
import { runNpm } from '../../shared/run-npm.ts'

const source = join(projectRoot, 'engine')
const pages = ['README.md', 'reference.md']
using folder = createTempFolder('engine')
const compiler = join(dirname(createRequire(import.meta.url).resolve('typescript-7/package.json')), 'bin', 'tsc')
// We skip type checking, because `npm run typecheck` does that.
const emit = ['--noCheck', '--noEmit', 'false', '--incremental', 'false', '--declaration', '--outDir', folder.path]
const options = ['-p', source, '--rewriteRelativeImportExtensions', ...emit]
execFileSync(process.execPath, [compiler, ...options], { stdio: 'inherit' })
for (const page of pages)
  writeFileSync(join(folder.path, page), unlinkMissing(readFileSync(join(source, page), 'utf8')))
cpSync(join(projectRoot, 'LICENSE'), join(folder.path, 'LICENSE'))
writeManifest(folder.path, manifest())
const target = resolve(process.argv[2] ?? '.')
process.stdout.write(runNpm(folder.path, 'pack', '--silent', '--pack-destination', target))

/** Keeps only the text of each link to a file that this package doesn't include. */
function unlinkMissing(markdown: string): string {
  const links = /\[([^\]]+)\]\(([\w./-]+\.(?:ts|md))(?:#[\w-]+)?\)/g
  return markdown.replaceAll(links, (link, text: string, file: string) => (pages.includes(file) ? link : text))
}

function manifest(): object {
  const {
    exports,
    private: _,
    ...all
  } = JSON.parse(readFileSync(join(source, 'package.json'), 'utf8')) as {
    readonly exports: { readonly [path: string]: string }
    readonly private: boolean
  }
  const built = Object.entries(exports).map(([path, file]) => [
    path,
    { types: file.replace(/\.ts$/, '.d.ts'), default: file.replace(/\.ts$/, '.js') },
  ])
  return { ...all, ...repositoryField('engine'), exports: Object.fromEntries(built) as object }
}
