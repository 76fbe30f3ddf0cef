import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { ArenaResult } from '@peerlab/engine/judging'
import { build } from 'esbuild'
import { html } from '../../../shared/html.ts'
import { pageStyle } from '../../shared/page-style.ts'
import { projectRoot } from '../../shared/project.ts'

const viewDir = join(projectRoot, 'ui', 'arena')

const darkStyle = '@media screen and (prefers-color-scheme: dark) { .arena { --arena-light: 0.75 } }'

/** Renders a result as a self-contained HTML page that makes no network requests. The output is deterministic. */
export async function renderArenaPage(result: ArenaResult): Promise<string> {
  const { title, rule, lab, seeds, limits } = result
  const head = html`<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'; script-src 'unsafe-inline'">
<meta name="referrer" content="no-referrer">
<title>Arena ${lab}: ${title}</title>
<style>`
  const body = html`</style>
</head>
<body>
<main>
<h1>${title}</h1>
<p>${rule}</p>
<p class="soft">${lab}, ${seeds.length === 1 ? 'one run' : `${seeds.length} runs, each in a different network`}</p>
<div id="arena"><noscript>This page needs JavaScript.</noscript></div>
<details>
<summary>Limits</summary>
<ul>${limits.map((limit) => html`<li>${limit}</li>`)}</ul>
</details>
</main>
<script type="application/json" id="result">`
  const style = pageStyle + readFileSync(join(viewDir, 'arena.css'), 'utf8') + darkStyle
  // Escaping "<" keeps the data from closing the script element, which is the only markup that's parsed inside it.
  const data = JSON.stringify(result).replaceAll('<', '\\u003c')
  return `${head.text}${style}${body.text}${data}</script>\n<script>${await bundleViewScript()}</script>\n</body>\n</html>\n`
}

/** Whether {@link renderArenaPage} wrote this text. */
export function isArenaPage(text: string): boolean {
  return text.startsWith('<!doctype html>') && text.includes('<title>Arena ') && text.includes('<div id="arena">')
}

async function bundleViewScript(): Promise<string> {
  const { outputFiles } = await build({
    entryPoints: [join(viewDir, 'page.ts')],
    bundle: true,
    write: false,
    minify: true,
    format: 'iife',
    target: 'es2022',
    tsconfigRaw: {},
    logLevel: 'silent',
  })
  return outputFiles[0]!.text.replaceAll('</script', '<\\/script')
}
