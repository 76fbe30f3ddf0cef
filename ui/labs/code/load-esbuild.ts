import loadUrl from 'esbuild-wasm/esbuild.wasm?gzip'

let compiled: Promise<WebAssembly.Module> | undefined

/** Compiles esbuild's WebAssembly build once per page, so that a new worker doesn't have to. */
export function loadEsbuild(): Promise<WebAssembly.Module> {
  return (compiled ??= compileWasm())
}

async function compileWasm(): Promise<WebAssembly.Module> {
  const { body } = await fetch(await loadUrl())
  const bytes = body!.pipeThrough(new DecompressionStream('gzip'))
  return WebAssembly.compileStreaming(new Response(bytes, { headers: { 'content-type': 'application/wasm' } }))
}
