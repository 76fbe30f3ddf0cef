/** Sets up each exported autograder in its platform's directory layout and grades sample submissions. */
import { execFileSync } from 'node:child_process'
import {
  existsSync,
  globSync,
  mkdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from 'node:fs'
import { join } from 'node:path'
import { unzipSync } from 'fflate'
import { beforeAll, describe, expect, it } from 'vitest'
import { copyDirectory } from '../../../shared/copy-directory.ts'
import { namesIn } from '../../../shared/list-files.ts'
import { foldersOf } from '../../../cli/grading/lab/lab-folders.ts'
import { findManifest } from '../../../cli/grading/lab/manifest.ts'
import { starterText } from '../../../cli/grading/lab/starter.ts'
import { classroom50Environment } from '../../cli/grading/formats/classroom50-environment.ts'
import { validateReport } from '../../cli/grading/formats/schemas.ts'
import { peerlab } from '../../cli/support/peerlab.ts'
import { unzipTo, Workbench } from '../../cli/class/platforms/platforms.ts'
import { isRelease, releaseTest } from '../../support/sample.ts'
import { createTempDir } from '../../support/temp-dir.ts'

/** We use a lab that grades quickly, because these tests are about the platforms. */
const lab = '06a-multiaddr'
const file = 'multiaddr.ts'

/** Each submission and its expected score out of 100. */
const submissions = {
  'the solution': { text: readFileSync(join(foldersOf(lab).solution, file), 'utf8'), points: 100, runs: true },
  'the starter': { text: starterText(findManifest(lab), file), points: 0, runs: true },
  'a file with a syntax error': { text: 'export class DialPlanner {', points: 0 },
  'an empty submission': { points: 0 },
} as const

const cases = Object.entries(submissions) as [string, { text?: string; points: number; runs?: boolean }][]
/** Only PrairieLearn distinguishes a score of zero from an ungradable submission. */
const withoutStarter = cases.filter(([what]) => what !== 'the starter')

function submit(folder: string, { text }: { text?: string }): void {
  rmSync(folder, { recursive: true, force: true })
  mkdirSync(folder, { recursive: true })
  if (text !== undefined) writeFileSync(join(folder, file), text)
}

function readJson(path: string): { readonly [field: string]: unknown } {
  return JSON.parse(readFileSync(path, 'utf8')) as { readonly [field: string]: unknown }
}

/** Returns the paths that differ between two ZIP files in the workbench. */
function differences(...zips: readonly [string, string]): string[] {
  const [one = {}, other = {}] = zips.map((zip) => unzipSync(readFileSync(join(bench.folder, zip))))
  const isSame = (path: string): boolean =>
    path in one && path in other && Buffer.compare(one[path]!, other[path]!) === 0
  return Object.keys({ ...one, ...other })
    .filter((path) => !isSame(path))
    .sort()
}

const buildsIn = (peerlabDir: string) => namesIn(join(peerlabDir, '.peerlab', 'cache')).toSorted()
const oneBuildOfEach = [expect.stringMatching(/^engine-/), expect.stringMatching(/^grader-/)]

/** An image's layers keep only the whole seconds of a file's mtime. */
function storeAsImage(dir: string): void {
  for (const path of globSync(join(dir, '{cli,compiler,course,engine,labs,sdk,shared}', '**'))) {
    const seconds = Math.floor(statSync(path).mtimeMs / 1000)
    utimesSync(path, seconds, seconds)
  }
}

function hasPython(): boolean {
  try {
    execFileSync('python3', ['--version'], { stdio: 'ignore' })
    return true
  } catch {
    return false
  }
}

let bench: Workbench
beforeAll(() => {
  bench = new Workbench()
})

/** The platforms run Linux, so the scripts need a Unix shell. */
const hasShell = process.platform !== 'win32'

describe.runIf(hasShell)("Gradescope's autograder", () => {
  const root = (): string => join(bench.folder, 'autograder')
  const env = (): { AUTOGRADER_ROOT: string } => ({ AUTOGRADER_ROOT: root() })

  beforeAll(async () => {
    mkdirSync(join(root(), 'source'), { recursive: true })
    const { code } = await peerlab(['export', 'gradescope', lab, '--out', join(bench.folder, 'a.zip')])
    expect(code).toBe(0)
    unzipTo(readFileSync(join(bench.folder, 'a.zip')), join(root(), 'source'))
    const setup = await bench.run(join(root(), 'source', 'setup.sh'), [], env(), root())
    expect(setup).toMatchObject({ code: 0, stdout: expect.stringMatching(/^v\d+\./) as unknown })
  })

  it("builds the grader during its setup, and doesn't build it again in the image", async () => {
    const peerlabDir = join(root(), 'source', 'peerlab')
    const builds = buildsIn(peerlabDir)
    expect(builds).toEqual(oneBuildOfEach)
    storeAsImage(peerlabDir)
    submit(join(root(), 'submission'), submissions['the solution'])
    expect(await bench.run(join(root(), 'source', 'run_autograder'), [], env(), root())).toHaveProperty('code', 0)
    expect(buildsIn(peerlabDir)).toEqual(builds)
  })

  it.each(withoutStarter)('grades %s', async (_what, { points, ...submission }) => {
    submit(join(root(), 'submission'), submission)
    rmSync(join(root(), 'results'), { recursive: true, force: true })
    const { code, stderr } = await bench.run(join(root(), 'source', 'run_autograder'), [], env(), root())
    expect({ code, stderr }).toEqual({ code: 0, stderr: '' })
    const results = readJson(join(root(), 'results', 'results.json'))
    expect(validateReport('gradescope', results)).toEqual([])
    expect(results['score']).toBe(points)
  })

  it('runs hidden tests when exported with a grading key, and never reveals the key', async () => {
    const key = '00112233445566778899aabbccddeeff'
    writeFileSync(join(bench.folder, 'key'), `${key}\n`)
    const args = [
      'export',
      'gradescope',
      lab,
      '--out',
      join(bench.folder, 'key.zip'),
      '--key',
      join(bench.folder, 'key'),
    ]
    expect((await peerlab(args)).code).toBe(0)
    const place = join(bench.folder, 'with-key')
    mkdirSync(join(place, 'source'), { recursive: true })
    // The installation is identical with and without a key, so we reuse it to save several seconds.
    expect(differences('key.zip', 'a.zip')).toEqual(['key', 'run_autograder'])
    unzipTo(readFileSync(join(bench.folder, 'key.zip')), join(place, 'source'))
    rmSync(join(place, 'source', 'peerlab'), { recursive: true })
    symlinkSync(join(root(), 'source', 'peerlab'), join(place, 'source', 'peerlab'))
    const keyedEnv = { AUTOGRADER_ROOT: place }
    submit(join(place, 'submission'), submissions['the solution'])
    const { code, stdout, stderr } = await bench.run(join(place, 'source', 'run_autograder'), [], keyedEnv, place)
    expect({ code, stderr }).toEqual({ code: 0, stderr: '' })
    const results = readJson(join(place, 'results', 'results.json'))
    expect(validateReport('gradescope', results)).toEqual([])
    expect(results).toMatchObject({ score: 100, extra_data: { seeds: 'public and hidden' } })
    expect(stdout + JSON.stringify(results)).not.toContain(key)
  })

  describe.runIf(process.platform === 'linux')('on an image without Node 26', () => {
    function unpack(PATH: string) {
      const place = createTempDir()
      unzipTo(readFileSync(join(bench.folder, 'a.zip')), join(place, 'source'))
      const run = (script: string) =>
        bench.run(join(place, 'source', script), [], { AUTOGRADER_ROOT: place, PATH }, place)
      return { place, run }
    }

    releaseTest('downloads Node, and grades with it', async () => {
      const { place, run } = unpack(bench.withOldNode())
      expect(await run('setup.sh')).toEqual({ code: 0, stdout: `${process.version}\n`, stderr: '' })
      submit(join(place, 'submission'), submissions['the solution'])
      await run('run_autograder')
      expect(readJson(join(place, 'results', 'results.json'))).toHaveProperty('score', 100)
    })

    it("fails its setup if the download doesn't match its checksum", async () => {
      const { run } = unpack(bench.withOldNode('0'.repeat(64)))
      expect(await run('setup.sh')).toMatchObject({ code: 1, stdout: expect.stringContaining('FAILED') as unknown })
    })
  })

  it('exits with code 3 and writes no results if its installation is broken', async () => {
    submit(join(root(), 'submission'), submissions['the solution'])
    rmSync(join(root(), 'results'), { recursive: true, force: true })
    rmSync(join(root(), 'source', 'peerlab', 'labs'), { recursive: true })
    const { code, stderr } = await bench.run(join(root(), 'source', 'run_autograder'), [], env(), root())
    expect(code).toBe(3)
    expect(stderr).toMatch(/^Error: The labs directory is missing/)
    expect(existsSync(join(root(), 'results', 'results.json'))).toBe(false)
  })
})

describe.runIf(isRelease && hasShell)("PrairieLearn's grader", () => {
  const place = (name: string): string => join(bench.folder, name)

  beforeAll(async () => {
    expect((await peerlab(['export', 'prairielearn', lab, '--out', place('pl')])).code).toBe(0)
    // Reproduce the Dockerfile's steps.
    copyDirectory(place('pl/image/peerlab'), place('opt'))
    for (const [, command] of readFileSync(place('pl/image/Dockerfile'), 'utf8').matchAll(/^RUN ((?:npm|node) .*)/gm))
      expect(await bench.run('sh', ['-c', command!], {}, place('opt'))).toHaveProperty('code', 0)
  })

  it('builds the grader into the image', () => {
    expect(buildsIn(place('opt'))).toEqual(oneBuildOfEach)
  })

  it.each(cases)('grades %s', async (_what, { points, ...submission }) => {
    submit(place('grade/student'), submission)
    rmSync(place('grade/results'), { recursive: true, force: true })
    const { externalGradingOptions } = readJson(place('pl/question/info.json')) as {
      externalGradingOptions: { entrypoint: readonly string[]; timeout: number }
    }
    const [script, ...args] = externalGradingOptions.entrypoint
    expect(script).toBe('/opt/peerlab/grade.sh')
    const env = { PEERLAB_ROOT: place('opt'), GRADE_ROOT: place('grade') }
    const { code, stderr } = await bench.run(place('pl/image/grade.sh'), args, env, '/')
    expect({ code, stderr }).toEqual({ code: 0, stderr: '' })
    const results = readJson(place('grade/results/results.json'))
    expect(validateReport('prairielearn', results)).toEqual([])
    expect(results['score']).toBe(points / 100)
    expect(results['gradable']).toBe(submission.runs === true)
  })
})

describe.runIf(isRelease && hasShell && hasPython())("Classroom 50's autograder", () => {
  const place = (name: string): string => join(bench.folder, name)
  const grade = (env: { readonly [name: string]: string }): ReturnType<Workbench['run']> =>
    bench.run('python3', [place(`c50/autograders/${lab}/autograder.py`)], env, place('checkout'))

  beforeAll(async () => {
    expect((await peerlab(['export', 'classroom50', lab, '--out', place('c50')])).code).toBe(0)
  })

  it.each(withoutStarter)('grades %s', async (_what, { points, ...submission }) => {
    submit(place('checkout'), submission)
    const { code, stderr } = await grade(classroom50Environment)
    expect({ code, stderr }).toEqual({ code: 0, stderr: '' })
    const result = readJson(place('checkout/result.json'))
    expect(validateReport('classroom50', result)).toEqual([])
    expect(result['score']).toBe(points)
  })

  it('the autograder finds a submission in the labs/<lab> subdirectory of the checkout', async () => {
    submit(place('checkout'), {})
    submit(place(`checkout/labs/${lab}`), submissions['the solution'])
    expect((await grade(classroom50Environment)).code).toBe(0)
    expect(readJson(place('checkout/result.json'))['score']).toBe(100)
  })

  it('exits with code 3 and writes no result if the runner omits a required variable', async () => {
    submit(place('checkout'), submissions['the solution'])
    const { code, stderr } = await grade({ ...classroom50Environment, SUBMISSION_TAG: '' })
    expect(code).toBe(3)
    expect(stderr).toContain('SUBMISSION_TAG is not set')
    expect(existsSync(place('checkout/result.json'))).toBe(false)
  })
})
