/** Lets the local user's practice page, and nobody else, edit the workspace's labs. */
import * as v from 'valibot'
import {
  otherWorkspaceStatus,
  workspaceIdName,
  workspacePaths,
  type LabWorkspace,
  type WorkspaceIdentity,
} from '../protocol/lab-workspace.ts'
import type { StageOptions } from '../stage-options.ts'
import { isLocalRequest } from './loopback-address.ts'
import { parseJsonBody, readBody } from './parse-request.ts'
import { sendJson, sendNotFound, sendText, type Exchange, type Route } from './router.ts'
import type { Site } from './site.ts'

interface Context {
  readonly options: StageOptions
  readonly site: Site
}

const maxBodyChars = 2_000_000

const readSchema = v.pipe(v.array(v.string()), v.maxLength(1000))
const writeSchema = v.object({
  lab: v.string(),
  revision: v.string(),
  needsBackup: v.boolean(),
  work: v.object({
    files: v.record(v.string(), v.string()),
    passed: v.array(v.string()),
    digests: v.optional(v.record(v.string(), v.string())),
    hints: v.record(v.string(), v.pipe(v.number(), v.safeInteger(), v.minValue(0))),
    guesses: v.optional(v.record(v.string(), v.pipe(v.number(), v.finite()))),
  }),
})
const replaceSchema = v.object({
  lab: v.string(),
  needsBackup: v.boolean(),
  files: v.record(v.string(), v.string()),
  expectedHashes: v.array(v.string()),
})

export const workspaceRoutes: readonly Route<Context>[] = [
  { method: 'GET', path: '/practice/', access: 'anyone', handle: sendPracticePage },
  { method: 'GET', path: '/practice/index.html', access: 'anyone', handle: sendPracticePage },
  { method: 'GET', path: workspacePaths.identity, access: 'same-origin', handle: sendIdentity },
  ownPageRoute(workspacePaths.read, (workspace, body) => workspace.read(parseJsonBody(readSchema, body))),
  ownPageRoute(workspacePaths.write, (workspace, body) => workspace.write(parseJsonBody(writeSchema, body))),
  ownPageRoute(workspacePaths.replace, (workspace, body) => workspace.replace(parseJsonBody(replaceSchema, body))),
]

/** A tunnel can look exactly like a local client, so a shared session also requires the presenter token. */
export function isLocalUser({ request, isPresenter }: Exchange): boolean {
  return isPresenter && isLocalRequest(request)
}

/** Browsers send an Origin header with every POST. It's `null` in the sandbox that runs lab code. */
function isOwnPage(exchange: Exchange): boolean {
  const { origin, host } = exchange.request.headers
  return isLocalUser(exchange) && origin === `http://${host}`
}

function ownPageRoute(
  path: string,
  answer: (workspace: LabWorkspace, body: string) => Promise<unknown>,
): Route<Context> {
  const refusal = 'Only a page on this computer can use its lab files. To open one, run: npx peerlab practice'
  async function handle(exchange: Exchange, { options: { labWorkspace } }: Context): Promise<void> {
    const { request, response } = exchange
    if (labWorkspace === undefined || !isOwnPage(exchange)) return sendText(response, 403, refusal)
    if (request.headers[workspaceIdName] !== labWorkspace.id)
      return sendText(response, otherWorkspaceStatus, 'This page belongs to another workspace.')
    sendJson(response, await answer(labWorkspace, await readBody(request, maxBodyChars)))
  }
  return { method: 'POST', path, access: 'same-origin', refusal, handle }
}

function sendPracticePage(exchange: Exchange, { options: { labWorkspace, shared }, site }: Context): Promise<void> {
  if (labWorkspace === undefined) return site.sendRemotePage(exchange, false)
  if (isLocalUser(exchange)) return site.sendWorkspacePage(exchange, labWorkspace.id)
  // Unlike the audience, the user who started the server expects the page to edit labs/.
  return site.sendRemotePage(exchange, shared === undefined || exchange.isPresenter)
}

/** Tells a second command whether it can reuse this server. The ID grants no access. */
function sendIdentity({ request, response }: Exchange, { options: { labWorkspace, shared } }: Context): void {
  if (labWorkspace === undefined || !isLocalRequest(request)) return sendNotFound(response)
  sendJson(response, { id: labWorkspace.id, isShared: shared !== undefined } satisfies WorkspaceIdentity)
}
