/** Follows an author's lab from the presenter's workspace to a participant's, each with a Peerlab process of its own. */
import { once } from 'node:events'
import { existsSync, globSync, mkdirSync, readFileSync, rmSync, statSync, symlinkSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { dirname, join } from 'node:path'
import { beforeAll, expect, onTestFinished, test, vi } from 'vitest'
import { projectRoot } from '../../../../cli/shared/project.ts'
import { copyDirectory } from '../../../../shared/copy-directory.ts'
import { blockUnder } from '../../../docs/support/manual.ts'
import { createTempDir } from '../../../support/temp-dir.ts'
import { peerlab, start, waitForExit } from '../../support/peerlab.ts'
import { unusedPort } from '../../support/ports.ts'

/** A directory beside the clone, as in the module tutorial. */
function createWorkspace(from?: string) {
  const dir = createTempDir()
  if (from !== undefined) copyDirectory(from, dir)
  rmSync(join(dir, 'node_modules'), { recursive: true, force: true })
  mkdirSync(join(dir, 'node_modules'))
  symlinkSync(projectRoot, join(dir, 'node_modules', 'peerlab'), 'junction')
  const options = { cwd: dir, env: { PEERLAB_WORKSPACE: dir } }
  const read = (path: string) => readFileSync(join(dir, path), 'utf8')
  function write(path: string, text: string): void {
    mkdirSync(dirname(join(dir, path)), { recursive: true })
    writeFileSync(join(dir, path), text)
  }
  const list = () =>
    globSync(['!(node_modules)/**', '*', '.peerlab/fetched/**'], { cwd: dir })
      .filter((path) => statSync(join(dir, path)).isFile())
      .map((path) => path.replaceAll('\\', '/'))
      .sort()
  return { dir, options, read, write, list, run: (...args: string[]) => peerlab(args, options) }
}

type Workspace = ReturnType<typeof createWorkspace>

/** Shares the presenter's plan as `start --share` does, but without building its slides. */
async function serve(host: Workspace, { port = 0, answers = true } = {}) {
  port ||= await unusedPort()
  const script = join(import.meta.dirname, 'share-plan.ts')
  const child = start([String(port), String(answers)], { ...host.options, script })
  const exited = waitForExit(child)
  const stop = () => (child.kill(), exited)
  onTestFinished(async () => void (await stop()))
  await Promise.race([once(child.stdout!, 'data'), exited.then(({ stderr }) => expect.fail(stderr))])
  return { port, session: ['--session', `127.0.0.1:${port}`], stop }
}

let original: Workspace
beforeAll(async () => {
  original = createWorkspace()
  await original.run('module', 'new', 'relays')
  original.write('plan.yaml', 'agenda:\n  - lab: 03-gossip\n  - lab: relays\n')
  original.write(
    'slides/relays/slides.md',
    `${original.read('slides/relays/slides.md')}\n<!-- Tell the joke from ../../private/jokes.md -->\n`,
  )
  original.write('private/jokes.md', 'Tell the joke slowly.')
  original.write('scenarios/relays.ts', `${original.read('scenarios/relays.ts')}// See ../slides/relays/slides.md\n`)
  original.write(
    'labs/relays/tasks.md',
    `${original.read('labs/relays/tasks.md')}\n### Answer\n\n\`\`\`ts\nconst theAnswer = 42\n\`\`\`\n`,
  )
})

test('a participant gets the lab, works on it, and later gets a fixed check without losing their work', async () => {
  const host = createWorkspace(original.dir)
  const ada = createWorkspace()
  const first = await serve(host, { answers: false })
  expect((await ada.run('lab', 'check', 'relays', ...first.session)).stderr).toContain(
    `npx peerlab lab fetch ${first.session.join(' ')}`,
  )
  expect(await ada.run('lab', 'fetch')).toMatchObject({
    code: 1,
    stdout: expect.stringContaining('will run on this computer'),
  })
  expect(ada.list(), 'nothing is written without consent').toEqual([])

  expect(await ada.run('lab', 'fetch', '--yes')).toMatchObject({ code: 0, stderr: '' })
  expect(ada.list().filter((path) => !/^(?:labs\/(?:relays|03-gossip.*)|\.peerlab\/fetched)\//.test(path))).toEqual([])
  expect(ada.list().map(ada.read).join()).not.toMatch(/#latestByAuthor|theAnswer|Tell the joke/)
  expect(ada.list()).toContain('labs/03-gossip/gossip.ts')

  const work = "export * from './lib/mine.ts'\n"
  ada.write('labs/relays/relay.ts', work)
  ada.write('labs/relays/lib/mine.ts', host.read('solutions/relays/relay.ts'))
  expect(await ada.run('lab', 'check', 'relays')).toMatchObject({
    code: 0,
    stdout: expect.not.stringContaining('presenter'),
  })
  expect((await ada.run('lab', 'send', 'relays')).stdout).toMatch(
    /^Sent \S+ and 1 other file .*\nTo send a new version/,
  )
  expect((await ada.run('lab', 'fetch')).stdout).toContain('There are no new checks.')

  const contract = 'labs/relays/contract/index.ts'
  host.write(contract, `${host.read(contract)}\nexport const isFixed = true\n`)
  host.write('labs/relays/README.md', `${host.read('labs/relays/README.md')}\nA clarification.\n`)
  expect((await ada.run('lab', 'submit', 'relays', '--name', 'Ada')).stdout).toContain(
    "Stored, but not scored. The presenter is changing this lab's checks",
  )
  await first.stop()
  await serve(host, { port: first.port })
  const notice = 'The presenter has changed the checks of relays. To get them, run: npx peerlab lab fetch'
  expect((await ada.run('lab', 'submit', 'relays')).stdout).toContain(notice)
  const watch = start(['lab', 'watch', 'relays'], ada.options)
  onTestFinished(() => void watch.kill())
  let screen = ''
  watch.stdout!.on('data', (text) => (screen += text))
  await vi.waitFor(() => expect(screen).toContain('has changed the checks'), 120_000)

  expect((await ada.run('lab', 'fetch')).code, 'new code needs new consent').toBe(1)
  await ada.run('lab', 'fetch', '--yes')
  expect([ada.read('labs/relays/relay.ts'), ada.read('labs/relays/README.md')]).toEqual([
    work,
    host.read('labs/relays/README.md'),
  ])
  expect(ada.list().map(ada.read).join()).toMatch(/isFixed[^]*theAnswer/)
  expect((await ada.run('lab', 'submit', 'relays')).stdout).toMatch(/Score: 100 of 100/)
  expect((await ada.run('lab', 'check', 'relays')).stdout).not.toContain('presenter')
})

test("the manual's plan has no warnings", async () => {
  const host = createWorkspace(original.dir)
  host.write('plan.yaml', blockUnder('docs/own-workshop.md', 'Start the session', 'yaml'))
  expect(await host.run('plan', 'show', 'plan.yaml')).toMatchObject({ code: 0, stderr: '' })
})

test("a lab of the participant's own with the same name keeps its files", async () => {
  const ada = createWorkspace(original.dir)
  const before = ada.list().map(ada.read)
  const { session } = await serve(createWorkspace(original.dir), { answers: false })
  expect((await ada.run('lab', 'fetch', ...session)).stdout).toContain('Skipped relays')
  for (const lab of ['03-gossip', '03-gossip-challenge']) rmSync(join(ada.dir, 'labs', lab), { recursive: true })
  expect(ada.list().map(ada.read)).toEqual(before)
})

test.skipIf(process.platform === 'win32')(
  'a file name that Windows refuses costs the slides, or gets a warning',
  async () => {
    const host = createWorkspace(original.dir)
    host.write('slides/relays/why?.txt', '')
    const { session } = await serve(host)
    expect((await createWorkspace().run('lab', 'fetch', '--yes', ...session)).code).toBe(0)
    host.write('labs/relays/contract/why?.txt', '')
    expect((await host.run('plan', 'show', 'plan.yaml')).stderr).toContain(
      '"labs/relays/contract/why?.txt" isn\'t a valid path',
    )
  },
)

test("a lab that would give away its solution isn't sent, and the presenter hears why beforehand", async () => {
  const host = createWorkspace(original.dir)
  host.write('labs/relays/contract/copy.ts', host.read('solutions/relays/relay.ts').replaceAll(/.*student:.*/g, ''))
  const warning =
    /^Warning: Participants can't fetch your labs into a terminal\. Students could read a solution[^]*copy\.ts/m
  expect((await host.run('plan', 'show', 'plan.yaml')).stderr).toMatch(warning)
  const { session, stop } = await serve(host)
  const { stderr } = await createWorkspace().run('lab', 'fetch', '--yes', ...session)
  expect(stderr).toMatch(/^Error: The presenter's labs can't be fetched, and their terminal says why\./)
  expect((await stop()).stderr).toMatch(warning)
})

test.each(['../escaped.ts', 'labs/x/../../escaped.ts', '.git/hooks/pre-commit', '/escaped.ts', 'labs\\..\\escaped.ts'])(
  'a download with the path %s writes nothing',
  async (path) => {
    const body = JSON.stringify({ labs: ['x'], files: { 'labs/x/manifest.json': '', [path]: '' } })
    const server = createServer((_request, response) => response.end(body)).listen(0, '127.0.0.1')
    onTestFinished(() => void server.close())
    await once(server, 'listening')
    const ada = createWorkspace()
    const { stderr } = await ada.run('lab', 'fetch', '--yes', '--session', `127.0.0.1:${server.address().port}`)
    expect([stderr.includes('nothing was written'), ada.list(), existsSync(join(ada.dir, '.git'))]).toEqual([
      true,
      [],
      false,
    ])
  },
)
