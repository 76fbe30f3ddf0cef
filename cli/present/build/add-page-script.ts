import { readFileSync, writeFileSync } from 'node:fs'
import { join, posix } from 'node:path'
import { build } from 'esbuild'
import { escapeMarkup } from '../../../shared/escape-markup.ts'
import { pageListFile, slidesPage } from './page-script/urls.ts'
import { listFiles } from './site-record.ts'

/**
 * Inlines `page-script/main.ts` into each of the site's entry pages, and writes the page list that the script reads.
 */
export async function addPageScript(siteDir: string): Promise<void> {
  const { outputFiles } = await build({
    entryPoints: [join(import.meta.dirname, 'page-script', 'main.ts')],
    bundle: true,
    minify: true,
    write: false,
    format: 'iife',
    tsconfigRaw: {},
  })
  const script = outputFiles[0]!.text.trim()
  const files = listFiles(siteDir)
  const indexPages = files.filter((path) => posix.basename(path) === 'index.html')
  for (const path of [...indexPages, slidesPage, '404.html']) {
    const file = join(siteDir, path)
    writeFileSync(file, withPageScript(readFileSync(file, 'utf8'), path, script))
  }
  writeFileSync(join(siteDir, pageListFile), JSON.stringify({ pages: [...indexPages, slidesPage] }))
}

/** Matches inline scripts and styles as a whole, so that markup in their strings isn't mistaken for a tag. */
const headElements = /<(script|style)\b[^>]*>[^]*?<\/\1>|<link\b[^>]*>/g
const relativeUrl = /^<[^>]*\s(?:src|href)="(?![a-z]+:|\/)/

/**
 * Browsers fetch a page's scripts and styles before they run anything, which is too early if the URL still needs its
 * trailing slash. So we move those tags into a template, and write them back after the page script has run.
 */
function withPageScript(html: string, path: string, script: string): string {
  const assets = (html.match(headElements) ?? []).filter((element) => relativeUrl.test(element))
  const styleSheets = assets.filter((element) => element.includes('rel="stylesheet"'))
  const deferred =
    `<template>${assets.join('\n')}</template><script>peerlabLoadAssets()</script>` +
    `<noscript>${styleSheets.join('')}</noscript>`
  // Browsers refuse to load modules from file: URLs.
  const needsServer = assets.some((element) => element.includes('type="module"'))
  const tag = `<script data-page="${escapeMarkup(path)}"${needsServer ? ' data-needs-server' : ''}>${script}</script>`
  return html
    .replace(headElements, (element) => (element === assets[0] ? deferred : assets.includes(element) ? '' : element))
    // The encoding has to be declared within the first 1,024 bytes.
    .replace(/<meta charset=[^>]*>/i, '')
    .replace(/<head\b[^>]*>/, (head) => `${head}<meta charset="utf-8">${tag}`)
}
