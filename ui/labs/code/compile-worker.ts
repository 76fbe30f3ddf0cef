/** Compiles in a worker, because even a short pathological file can keep the parser busy for hours. */
import { build, initialize } from 'esbuild-wasm/esm/browser.js'
import { compile, type Compiled } from './compile.ts'
import type { Files } from './labs.ts'

export interface CompileRequest {
  readonly files: Files
  /** esbuild's code, which the page compiles only once. */
  readonly wasmModule: WebAssembly.Module
}

interface WorkerScope {
  onmessage: ((event: { readonly data: CompileRequest }) => void) | null
  postMessage(message: 'started' | Compiled): void
}
const scope = globalThis as unknown as WorkerScope

let initialized: Promise<void> | undefined

async function answer({ files, wasmModule }: CompileRequest): Promise<void> {
  await (initialized ??= initialize({ wasmModule, worker: false }))
  scope.postMessage('started')
  scope.postMessage(await compile(files, build))
}

// Unlike a rejected promise, a reported error reaches the page.
scope.onmessage = ({ data }) => void answer(data).catch(reportError)
