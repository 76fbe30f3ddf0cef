/**
 * `node tests/e2e/package/first-run.ts <tarball>` does what a new user does: install the package, pass the first lab,
 * grade it, and open a slide. A release has to pass this on every system. It's a plain script, so that a problem in our
 * Vitest setup on macOS or Windows can't hold up a release.
 */
import assert from 'node:assert/strict'
import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { copyFileSync } from 'node:fs'
import { join } from 'node:path'
import { projectRoot } from '../../../cli/shared/project.ts'
import { unusedPort } from '../../cli/support/ports.ts'
import { launchBrowser } from '../../support/find-browser.ts'
import { createTempDir } from '../../support/temp-dir.ts'

const [tarball, ...others] = process.argv.slice(2)
assert(tarball !== undefined && others.length === 0, 'Pass one tarball, such as the result of "npm pack".')

const dir = createTempDir()
copyFileSync(tarball, join(dir, 'peerlab.tgz'))
// Without --prefix, npm would install into any parent directory that has a package.json.
shell('npm install --prefix . ./peerlab.tgz')
shell('npx --no peerlab init')
shell('npx --no peerlab lab check 00-hello', 1)
copyFileSync(join(projectRoot, 'solutions', '00-hello', 'hello.ts'), join(dir, 'labs', '00-hello', 'hello.ts'))
shell('npx --no peerlab lab check 00-hello')
assert.match(shell('npx --no peerlab grade 00-hello'), /Graded in a sandbox/)
await withServer(loadSlide)

/** On Windows, npm and npx are batch files, which only a shell can run. */
function shell(command: string, exitCode = 0): string {
  console.log(`$ ${command}`)
  const { status, stdout, stderr } = spawnSync(command, { cwd: dir, shell: true, encoding: 'utf8' })
  assert.equal(status, exitCode, `"${command}" exited with ${status} instead of ${exitCode}:\n${stdout}${stderr}`)
  return stdout
}

async function withServer(use: (url: string) => Promise<void>): Promise<void> {
  const port = await unusedPort()
  const args = ['start', '03-gossip', '--no-open', '--port', String(port)]
  console.log(`$ peerlab ${args.join(' ')}`)
  // We leave out npx, because on Windows, killing its shell would leave the server running.
  const launcher = join(dir, 'node_modules', 'peerlab', 'cli', 'bin', 'peerlab.js')
  const server = spawn(process.execPath, [launcher, ...args], { cwd: dir, stdio: ['ignore', 'pipe', 'inherit'] })
  const exited = once(server, 'exit')
  try {
    await Promise.race([once(server.stdout, 'data'), exited])
    assert.equal(server.exitCode, null, 'The server exited before it printed its URL.')
    await use(`http://localhost:${port}/`)
  } finally {
    server.kill()
    await exited
  }
}

async function loadSlide(url: string): Promise<void> {
  const browser = await launchBrowser()
  try {
    const page = await browser.newPage()
    const errors: Error[] = []
    page.on('pageerror', (error) => errors.push(error))
    page.setDefaultTimeout(120_000)
    await page.goto(url)
    const title = await page.locator('.slidev-layout h1').locator('visible=true').first().innerText()
    assert.deepEqual(errors, [])
    console.log(`Loaded the slide "${title}".`)
  } finally {
    await browser.close()
  }
}
