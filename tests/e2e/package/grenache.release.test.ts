/**
 * Only one field guide sample needs Grenache's packages, so this test installs them itself to keep them out of clones.
 */
import { cpSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { expect, onTestFinished, test } from 'vitest'
import { copyDirectory } from '../../../shared/copy-directory.ts'
import { projectRoot } from '../../../cli/shared/project.ts'
import { runNpm } from '../../../cli/shared/run-npm.ts'
import { findFreePort } from '../../../cli/present/start/ports.ts'
import type * as Sample from '../../../course/field-guide/code/grenache.ts'
import { createTempDir } from '../../support/temp-dir.ts'

async function installSample(): Promise<typeof Sample> {
  const directory = createTempDir()
  copyDirectory(join(import.meta.dirname, 'grenache'), directory)
  cpSync(join(projectRoot, 'course/field-guide/code/grenache.ts'), join(directory, 'grenache.ts'))
  runNpm(directory, 'ci', '--ignore-scripts', '--prefer-offline', '--no-audit', '--loglevel=error')
  return (await import(pathToFileURL(join(directory, 'grenache.ts')).href)) as typeof Sample
}

test('the Grenache sample calls a service that was announced to a different Grape (DHT node)', async () => {
  const { ask, connect, serve, startGrape } = await installSample()
  const dhtA = await findFreePort(24_000)
  const apiA = await findFreePort(dhtA + 1)
  const dhtB = await findFreePort(apiA + 1)
  const apiB = await findFreePort(dhtB + 1)
  const port = await findFreePort(apiB + 1)
  for (const grape of await Promise.all([startGrape(dhtA, apiA, dhtB), startGrape(dhtB, apiB, dhtA)]))
    onTestFinished(() => new Promise<void>((done) => grape.stop(done)))
  const shop = connect(apiA)
  const customer = connect(apiB)
  const requests: unknown[] = []
  const server = await serve(shop, 'apples', port, (payload) => {
    requests.push(payload)
    return 'here they are'
  })
  onTestFinished(() => [server, shop, customer].forEach((each) => each.stop()))
  await expect(ask(customer, 'apples', 'two apples')).resolves.toBe('here they are')
  expect(requests).toEqual(['two apples'])
})
