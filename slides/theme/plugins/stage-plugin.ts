import type { IncomingMessage, Server, ServerResponse } from 'node:http'
import { bundleForSlide } from '../../../compiler/labs/bundle-for-slide.ts'
import { bundleInParent } from '../../../stage/labs/bundle-in-parent.ts'
import { roomPath } from '../../../stage/protocol/messages.ts'
import { Room } from '../../../stage/session/room.ts'
import { serveRecording } from '../../../stage/http/recorded.ts'
import { serveLabCode, watchWorkspace } from '../../../stage/labs/workspace.ts'
import { recordingMaker } from '../../../recording/make-recordings.ts'

/** The subset of Vite's dev server that we use. */
interface DevServer {
  readonly httpServer: Server | null
  readonly middlewares: {
    use(handle: (request: IncomingMessage, response: ServerResponse, next: (error?: unknown) => void) => void): void
  }
}

/** Gives the dev server the same features as the slide server: synchronized demos, the student's code, and lab progress. */
export function stagePlugin(workspace: string) {
  return {
    name: 'peerlab:stage',
    configureServer({ httpServer, middlewares }: DevServer): void {
      if (httpServer === null) return
      // The dev server's guard admits only this computer's own pages, so every window can be a presenter.
      const room = new Room(() => true)
      const bundleFile = bundleInParent() ?? bundleForSlide
      const record = recordingMaker()
      httpServer.once('close', room.open(httpServer))
      httpServer.once('close', watchWorkspace(workspace, room))
      middlewares.use((request, response, next) => {
        if (request.url === roomPath) return void response.writeHead(204).end()
        const handle = async (): Promise<void> => {
          const isHandled =
            (await serveLabCode({ workspace, bundleFile }, request, response)) ||
            (await serveRecording(record, request, response))
          if (!isHandled) next()
        }
        handle().catch(next)
      })
    },
  }
}
