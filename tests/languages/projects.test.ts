/** Runs each language's own tools on the SDK, and on the projects that `--lang` writes. */
import { cpSync, mkdirSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { writeFiles } from '../../cli/grading/languages/compiler.ts'
import { sdkDir, workFileOf, type CompiledLanguage } from '../../cli/grading/languages/language.ts'
import { runTool } from '../../cli/grading/languages/run-tool.ts'
import { projectFiles } from '../../cli/labs/languages/project-files.ts'
import { compiledLanguages, labs, solutionOf } from './support.ts'
import { createTempDir } from '../support/temp-dir.ts'

const scratch = createTempDir()

/** One target directory serves every project, so that serde is built only once. */
const env = { CARGO_TARGET_DIR: join(scratch, 'target'), CARGO_PROFILE_DEV_DEBUG: 'false', ...process.env }

async function run(cwd: string, command: string, extra: NodeJS.ProcessEnv = {}): Promise<string> {
  const { status, stdout, stderr } = await runTool(command.split(' '), {
    cwd,
    env: { ...env, ...extra },
    timeoutMs: 800_000,
  })
  expect(status, `${command}\n${stdout}${stderr}`).toBe('succeeded')
  return stdout
}

async function lint(language: CompiledLanguage, dir: string): Promise<void> {
  if (language === 'rust') {
    await run(dir, 'cargo fmt --check')
    await run(dir, 'cargo clippy --all-targets -- --deny warnings')
  } else {
    expect(await run(dir, 'gofmt -d .')).toBe('')
    await run(dir, 'go vet ./...')
  }
}

describe('the SDKs', () => {
  // Cargo writes a lock file, which mustn't end up in the repository.
  const rust = join(scratch, 'sdk')
  cpSync(join(sdkDir, 'rust'), rust, {
    recursive: true,
    filter: (path) => !['target', 'Cargo.lock'].includes(basename(path)),
  })
  const go = join(sdkDir, 'go')

  test('the Rust SDK passes its unit tests', async () => {
    expect(await run(rust, 'cargo test')).toMatch(/test result: ok\. [1-9]\d passed/)
  })

  test('the Go SDK passes its unit tests', async () => {
    expect(await run(go, 'go test .')).toMatch(/^ok/)
  })

  test('the Rust SDK passes rustfmt and clippy', () => lint('rust', rust))

  test('the Go SDK passes gofmt and go vet, natively and as WebAssembly', async () => {
    await lint('go', go)
    await run(go, 'go vet -trimpath .', { GOOS: 'wasip1', GOARCH: 'wasm' })
  })
})

test.each(compiledLanguages)('the unit test in the %s SDK’s README passes on the gossip solution', async (language) => {
  const gossip = labs[2]!
  const dir = join(scratch, 'example')
  const [, example] = /```\w+\n([^`]+)```/.exec(readFileSync(join(sdkDir, language, 'README.md'), 'utf8'))!
  const solution = solutionOf(gossip, language).files[0]!.text
  mkdirSync(dir, { recursive: true })
  writeFiles(dir, projectFiles(gossip, language, dir))
  writeFiles(dir, [{ path: workFileOf(gossip, language), text: language === 'rust' ? solution + example : solution }])
  if (language === 'go')
    writeFiles(dir, [{ path: 'go/gossip_test.go', text: `package main\nimport ("peerlab"; "testing")\n${example}` }])
  expect(await run(join(dir, language), language === 'rust' ? 'cargo test' : 'go test -v')).toMatch(/1 passed|--- PASS/)
})

describe.each(labs)('$id', (manifest) => {
  test.each(compiledLanguages)(
    'a new %s project is formatted and lint-free, with the starter or the solution',
    async (language) => {
      const dir = join(scratch, 'a class', manifest.id)
      mkdirSync(dir, { recursive: true })
      writeFiles(dir, projectFiles(manifest, language, dir))
      await lint(language, join(dir, language))
      writeFiles(dir, [{ path: workFileOf(manifest, language), text: solutionOf(manifest, language).files[0]!.text }])
      await lint(language, join(dir, language))
    },
  )
})
