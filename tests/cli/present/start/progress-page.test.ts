import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { answerWhileBuilding, pollHeader } from '../../../../cli/present/start/progress-page.ts'
import { ExecutionError } from '../../../../cli/shared/failure.ts'
import { openRoom } from '../../../stage/support/room.ts'
import { fakeBuilds } from './fake-builds.ts'
import { createTempDir } from '../../../support/temp-dir.ts'

const browser = { accept: 'text/html' }
const poll = { [pollHeader]: '1' }
const audience = { 'x-forwarded-for': '192.168.1.7' }

async function serve() {
  const { builds, runs } = fakeBuilds()
  const built = createTempDir()
  writeFileSync(join(built, 'index.html'), '<head></head>The app')
  writeFileSync(join(built, 'one.json'), '[]')
  const apps = ['decks', 'phone', 'read', 'stills'].map((app) => [app, () => builds.get(app).directory])
  const room = await openRoom({
    ...Object.fromEntries(apps),
    answerWhileBuilding: (app, exchange) => answerWhileBuilding(builds, app, exchange, { showsPage: true }),
  })
  onTestFinished(() => room.close())
  const get = (path: string, headers = {}) => fetch(room.url + path, { headers })
  const textOf = async (path: string, headers = {}) => await (await get(path, headers)).text()
  return { runs, built, get, textOf }
}

test.each(['/', '/presenter/3', '/read/', '/phone/'])('%s shows the progress, and then the app', async (path) => {
  const { runs, built, get, textOf } = await serve()
  expect(await textOf(path, browser)).toContain('Loading the build tools')
  runs[0].progress = { step: 'compiling', moduleCount: 1000, cpuMs: 0 }
  expect(await (await get(path, poll)).json()).toMatchObject({ detail: 'Compiled 1,000 modules', fraction: 0.475 })
  runs[0].resolve(built)
  // The missing header is what makes the page reload.
  expect((await get(path, poll)).headers.has(pollHeader)).toBe(false)
  expect(await textOf(path, browser)).toContain('The app')
})

test("a script's request waits for the build", async () => {
  const { runs, built, textOf } = await serve()
  const page = textOf('/')
  await vi.waitUntil(() => runs.length > 0)
  runs[0].resolve(built)
  expect(await page).toContain('The app')
})

test("a script's request fails with the build's error", async () => {
  const { runs, get } = await serve()
  const request = get('/')
  await vi.waitUntil(() => runs.length > 0)
  runs[0].reject(new ExecutionError("Couldn't build the slides.", 'slides.md:3'))
  const response = await request
  expect([response.status, await response.text()]).toEqual([500, "Couldn't build the slides.\nslides.md:3"])
})

test("the audience doesn't promote a build, but this computer's user does", async () => {
  const { runs, get } = await serve()
  await get('/read/', { ...browser, ...audience })
  expect(runs[0].isLowPriority()).toBe(true)
  await get('/read/', browser)
  expect(runs[0].isLowPriority()).toBe(false)
})

test("a failed build's error stays text, is hidden from the audience, and is retried by a reload", async () => {
  const { runs, get, textOf } = await serve()
  await get('/', browser)
  runs[0].reject(new ExecutionError("Couldn't build the slides.", '/private-dir/slides.md: </script><b>$&'))
  expect(await (await get('/', poll)).json()).toEqual({
    title: 'The build failed',
    detail: "Couldn't build the slides.\n/private-dir/slides.md: </script><b>$&",
    canRetry: true,
  })
  expect(await textOf('/', { ...browser, ...audience })).not.toContain('/private-dir')
  expect(runs).toHaveLength(1)
  expect(await textOf('/', browser)).toContain('Building the slides')
  expect(runs).toHaveLength(2)
})

test("the book's request for its stills neither waits for them nor promotes their build", async () => {
  const { runs, built, get, textOf } = await serve()
  expect((await get('/read/stills/local/one.json')).status).toBe(204)
  expect(runs[0].isLowPriority()).toBe(true)
  runs[0].resolve(built)
  expect(await textOf('/read/stills/local/one.json')).toBe('[]')
})
