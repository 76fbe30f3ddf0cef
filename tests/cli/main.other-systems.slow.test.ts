/** Behavior that's specific to macOS and Windows, as far as we can simulate it on Linux. */
import { execFileSync } from 'node:child_process'
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { homedir } from 'node:os'
import { delimiter, join } from 'node:path'
import { parse } from 'acorn'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { checkBrowser } from '../../cli/setup/doctor/check-browser.ts'
import { checkFolder } from '../../cli/shared/check-folder.ts'
import { findProtections } from '../../cli/grading/sandbox/protections.ts'
import { hasNamedPipes } from '../../cli/grading/sandbox/sandbox.ts'
import { wrap } from '../../cli/labs/watch/terminal-text.ts'
import { expandHome } from '../../cli/main.ts'
import { Output, type Stream } from '../../cli/shared/output.ts'
import { projectRoot } from '../../cli/shared/project.ts'
import { replacePath } from '../../shared/replace-path.ts'
import { startSharing } from '../../cli/present/start/share.ts'
import { needsPolling } from '../../cli/present/start/slide-server.ts'
import { explainSystemError } from '../../cli/shared/system-failure.ts'
import { quotedPathsPlugin } from '../../slides/theme/plugins/quoted-paths-plugin.ts'
import { captureOutput } from './support/class.ts'
import { readSource } from '../support/read-source.ts'
import { createTempDir } from '../support/temp-dir.ts'

let folder: string

beforeEach(() => {
  folder = createTempDir()
})

afterEach(() => {
  vi.unstubAllEnvs()
  vi.restoreAllMocks()
})

it('cmd.exe: no printed or documented command uses single quotes', () => {
  const files = execFileSync('git', ['ls-files', '*.md', '*.ts', '*.vue', ':!tests', ':!CHANGELOG.md'], {
    cwd: projectRoot,
    encoding: 'utf8',
  })
  const quoted = files
    .trim()
    .split('\n')
    .filter((file) => existsSync(join(projectRoot, file)))
    .flatMap((file) => readSource(file).match(/npx peerlab [^'"`$\n]* '\S.*/g) ?? [])
  expect(quoted).toEqual([])
})

it('PowerShell: rewrites npm and npx to their .cmd variants in a terminal, but not in redirected output', () => {
  vi.spyOn(process, 'platform', 'get').mockReturnValue('win32')
  const printed = (isTTY: boolean): string => {
    let text = ''
    const stream = { isTTY, write: (part: string) => (text += part) }
    new Output(stream as unknown as Stream, true).line('Run "npm ci", then: npx peerlab lab next')
    return text
  }
  expect(printed(true)).toBe('Run "npm.cmd ci", then: npx.cmd peerlab lab next\n')
  expect(printed(false)).toBe('Run "npm ci", then: npx peerlab lab next\n')
})

it('PowerShell: wraps a command at its rewritten length', () => {
  vi.spyOn(process, 'platform', 'get').mockReturnValue('win32')
  vi.spyOn(process, 'stdout', 'get').mockReturnValue({ isTTY: true } as typeof process.stdout)
  expect(wrap('Run npx peerlab lab', 15)).toEqual(['Run npx.cmd', 'peerlab lab'])
})

it('Windows: all renames and recursive removals use the helpers that retry while a file is locked', () => {
  const files = execFileSync('git', ['ls-files', 'cli/*.ts', 'stage/*.ts'], { cwd: projectRoot, encoding: 'utf8' })
  const offenders = files
    .trim()
    .split('\n')
    .filter(
      (file) => existsSync(join(projectRoot, file)) && !/^cli\/shared\/(?:remove-folder|batch\/lock)\.ts$/.test(file),
    )
    .filter((file) => /\brenameSync\(|\brmSync\([^\n]*recursive/.test(readFileSync(join(projectRoot, file), 'utf8')))
  expect(offenders).toEqual([])
})

it('Windows: warns about the firewall prompt before sharing the slides', () => {
  vi.spyOn(process, 'platform', 'get').mockReturnValue('win32')
  const { context, said } = captureOutput()
  startSharing(context, 3030)
  expect(said()).toContain('allow it so that your audience can connect.')
})

it('cmd.exe and PowerShell: expands a leading ~ to the home directory, including after --option=', () => {
  const given = ['~/marks', '--key=~/p.key', '~\\marks', '~', '~ann/marks', 'a~/b', '--set', 'peerlab:gossip?do=a@1~/']
  const home = homedir()
  expect(given.map(expandHome)).toEqual([`${home}/marks`, `--key=${home}/p.key`, `${home}\\marks`, ...given.slice(3)])
})

it('Windows: retries replacing a file that a virus scanner has open', () => {
  const from = join(folder, 'new')
  const to = join(folder, 'marks.csv')
  writeFileSync(from, 'new')
  writeFileSync(to, 'old')
  let failuresLeft = 2
  replacePath(from, to, (...paths) => {
    if (failuresLeft-- > 0) throw Object.assign(new Error('EPERM: operation not permitted, rename'), { code: 'EPERM' })
    renameSync(...paths)
  })
  expect(readFileSync(to, 'utf8')).toBe('new')
  expect(() => replacePath(from, to)).toThrow('ENOENT')
})

it('Windows: suggests closing other programs when Excel has the gradebook open', () => {
  const message =
    "EPERM: operation not permitted, rename 'C:\\marks\\gradebook.csv.12.part' -> 'C:\\marks\\gradebook.csv'"
  expect(explainSystemError(message)?.fix).toContain('Close it in other programs')
})

it.skipIf(process.platform === 'win32')('Git Bash: never calls mkfifo on Windows', () => {
  const program = join(folder, 'mkfifo')
  writeFileSync(program, `#!/bin/sh\ntouch "${folder}/called"\n`, { mode: 0o755 })
  vi.stubEnv('PATH', [folder, process.env['PATH']].join(delimiter))
  vi.spyOn(process, 'platform', 'get').mockReturnValue('win32')
  expect(hasNamedPipes()).toBe(false)
  expect(existsSync(join(folder, 'called'))).toBe(false)
})

it.skipIf(process.platform === 'win32')(
  'macOS: a resource limit that prevents Node from starting is skipped and reported as missing',
  () => {
    const node = join(folder, 'node')
    writeFileSync(node, `#!/bin/sh\n[ "$(ulimit -d)" = unlimited ] || exit 133\nexec "${process.execPath}" "$@"\n`, {
      mode: 0o755,
    })
    const { limitsPrefix, helperPrefix, isolation } = findProtections(node)
    const run = (before: readonly string[], ...args: readonly string[]): string =>
      execFileSync(before[0]!, [...before.slice(1), ...args], { encoding: 'utf8' })
    for (const before of [limitsPrefix, helperPrefix]) {
      expect(run(before, node, '--print', '1 + 1')).toBe('2\n')
      expect(run(before, '/bin/sh', '-c', 'ulimit -t')).toBe('600\n')
    }
    // A real Mac may refuse the limit before Node starts, with an error of its own.
    const reason = process.platform === 'linux' ? 'Node exited with 133' : ''
    expect(isolation.missing.join()).toContain(`1024 MiB of memory: ${reason}`)
    expect(isolation.inForce.join()).not.toContain('of memory')
  },
)

it('macOS: the browser check passes when only Safari is installed', async () => {
  vi.stubEnv('PEERLAB_BROWSER', '')
  const { message, fix } = await checkBrowser(() => Promise.resolve(undefined))
  expect(fix).toBeUndefined()
  expect(message).toContain("won't work yet. Install Chromium")
})

it.each([
  ['Kurs #2', '#'],
  ['100%', '%'],
  ['Kurs [alt]', '[ ]'],
  ['US$', '$'],
  ['Übung 1', undefined],
  ["O'Brien & Söhne (2), neu + gut", undefined],
])('the doctor reports any characters in the directory name "%s" that would break the slides', (name, culprit) => {
  const { fix } = checkFolder(join(folder, name))
  expect(fix?.endsWith(`a path without ${culprit}.`)).toBe(culprit === undefined ? undefined : true)
})

it.skipIf(process.platform !== 'linux')('WSL drives and network shares: Vite polls for file changes', () => {
  expect([0x01021997, 0xfe534d42, 0xef53].map((type) => needsPolling(folder, () => ({ type })))).toEqual([
    true,
    true,
    false,
  ])
  expect(needsPolling(folder)).toBeTypeOf('boolean')
})

it('imports generated by Slidev and Vite still parse if the project path contains an apostrophe', async () => {
  const project = "/srv/O'Brien/peerlab"
  const path = `${project}/slides/theme/Demo.vue`
  const written = `import A from '${path}'\nimport B from ${JSON.stringify(path)}\nexport const c = () => import('${path}')`
  const read = (code: string): readonly unknown[] => {
    const found: unknown[] = []
    const collectLiterals = (node: object): void => {
      if ('type' in node && node.type === 'Literal') found.push((node as { readonly value?: unknown }).value)
      for (const part of Object.values(node))
        if (typeof part === 'object' && part !== null) collectLiterals(part as object)
    }
    collectLiterals(parse(code, { ecmaVersion: 'latest', sourceType: 'module' }))
    return found
  }
  expect(() => read(written)).toThrow()
  const [before, after] = quotedPathsPlugin(project)
  expect(read(before!.transform(written, '/@slidev/slides')!)).toEqual([path, path, path])
  const client = { transformRequest: () => Promise.resolve({ code: after!.transform(written, 'slides.md')! }) }
  after!.configureServer!({ environments: { client } })
  expect(read((await client.transformRequest()).code)).toEqual([path, path, path])
  expect(quotedPathsPlugin('/srv/ann/peerlab')).toEqual([])
})
