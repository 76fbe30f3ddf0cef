import { realpathSync } from 'node:fs'
import { isAbsolute, relative } from 'node:path'
import { Parser } from 'htmlparser2'
import * as v from 'valibot'
import { workspacePaths, type WorkspaceIdentity } from '../../../stage/protocol/lab-workspace.ts'
import { probeHeader } from '../../../stage/protocol/presentation.ts'
import { projectRoot } from '../../shared/project.ts'
import { fetchLocalPage } from './fetch-local-page.ts'

/** A server that's still starting can take this long to respond. */
const requestTimeoutMs = 5000

/**
 * Returns the path of the deck that's served at a URL, or undefined unless the deck belongs to this installation.
 *
 * We identify the server by the entry file in its page's metadata. The title isn't enough, because another copy of
 * Peerlab would have the same titles but different lab files.
 */
export async function servedDeck(url: string, root = projectRoot): Promise<string | undefined> {
  const page = await fetchLocalPage(url, requestTimeoutMs, { [probeHeader]: '1' })
  const entry = page?.status === 200 ? entryOf(page.text) : undefined
  try {
    return entry !== undefined && isInside(entry, root) ? realpathSync(entry) : undefined
  } catch {
    return undefined // the file has been deleted
  }
}

/** Whether this installation is serving any of its decks at the URL. */
export async function servesPeerlab(url: string, root = projectRoot): Promise<boolean> {
  return (await servedDeck(url, root)) !== undefined
}

const identitySchema = v.pipe(v.string(), v.parseJson(), v.object({ id: v.string(), isShared: v.boolean() }))

/** Returns the workspace whose labs a server's practice site edits, if there is one. */
export async function servedWorkspace(url: string): Promise<WorkspaceIdentity | undefined> {
  const page = await fetchLocalPage(new URL(workspacePaths.identity, url).href, requestTimeoutMs)
  const identity = v.safeParse(identitySchema, page?.text)
  return identity.success ? identity.output : undefined
}

/** Extracts the path of the Markdown entry file from a Slidev page. */
export function entryOf(page: string): string | undefined {
  let entry: string | undefined
  const onopentag = (name: string, { property, content }: Record<string, string>): void => {
    if (name === 'meta' && property === 'slidev:entry') entry ??= content
  }
  new Parser({ onopentag }).end(page)
  return entry
}

function isInside(file: string, folder: string): boolean {
  const path = relative(realpathSync(folder), realpathSync(file))
  return !path.startsWith('..') && !isAbsolute(path)
}
