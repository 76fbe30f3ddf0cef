import { spawn } from 'node:child_process'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { createMessageConnection, StreamMessageReader, StreamMessageWriter } from 'vscode-jsonrpc/node'

const root = join(import.meta.dirname, '..', '..')

export interface Linter {
  /** What the rules without types say about this code, as if it were in this file of the project. */
  readonly complaints: (file: string, code: string) => Promise<string[]>
  readonly close: () => void
}

/** oxlint as an editor runs it: one process checks any number of texts, and no file has to exist. */
export async function startLinter(): Promise<Linter> {
  const child = spawn(process.execPath, ['node_modules/oxlint/bin/oxlint', '--lsp'], {
    cwd: root,
    stdio: ['pipe', 'pipe', 'ignore'],
  })
  const server = createMessageConnection(new StreamMessageReader(child.stdout), new StreamMessageWriter(child.stdin))
  server.onClose(() => server.dispose()) // open requests then fail
  server.listen()
  const workspaceUri = pathToFileURL(root).href
  await server.sendRequest('initialize', {
    workspaceFolders: [{ uri: workspaceUri, name: 'peerlab' }],
    capabilities: { textDocument: { diagnostic: {} }, workspace: { diagnostics: { refreshSupport: true } } },
    initializationOptions: [{ workspaceUri, options: { typeAware: false } }],
  })
  await server.sendNotification('initialized', {})
  return {
    async complaints(file, code) {
      const uri = pathToFileURL(join(root, file)).href
      const textDocument = { uri, languageId: 'typescript', version: 1, text: `${code}\n` }
      await server.sendNotification('textDocument/didOpen', { textDocument })
      const { items } = await server.sendRequest<{ items: { message: string }[] }>('textDocument/diagnostic', {
        textDocument,
      })
      await server.sendNotification('textDocument/didClose', { textDocument })
      return items.map(({ message }) => message)
    },
    close: () => void child.kill(),
  }
}
