import { esbuildElementId } from './esbuild-element.ts'

let compiled: Promise<WebAssembly.Module> | undefined

/**
 * Compiles esbuild's WebAssembly build once per page, so that a new worker doesn't have to.
 *
 * @param practiceUrl Only the practice page has a copy, because it's so large. Omit this on that page.
 */
export function loadEsbuild(practiceUrl?: string): Promise<WebAssembly.Module> {
  compiled ??= compileWasm(practiceUrl)
  compiled.catch(() => (compiled = undefined))
  return compiled
}

async function compileWasm(practiceUrl: string | undefined): Promise<WebAssembly.Module> {
  const page = await (practiceUrl === undefined ? whenParsed() : fetchPage(practiceUrl))
  const { body } = await fetch(page.getElementById(esbuildElementId)!.textContent)
  const bytes = body!.pipeThrough(new DecompressionStream('gzip'))
  return WebAssembly.compileStreaming(new Response(bytes, { headers: { 'content-type': 'application/wasm' } }))
}

async function whenParsed(): Promise<Document> {
  if (document.readyState === 'loading') await new Promise((resolve) => addEventListener('DOMContentLoaded', resolve))
  return document
}

async function fetchPage(url: string): Promise<Document> {
  const response = await fetch(url)
  return new DOMParser().parseFromString(await response.text(), 'text/html')
}
