/** Lets a page outside the practice site run the code that a student saved in this browser. */
import type { Manifest } from '../../../course/labs/manifest.ts'
import { requireLoaded } from '../../player/require-loaded.ts'
import { Sandboxes } from '../../sandbox/sandboxes.ts'
import type { Files } from './labs.ts'
import type { LabCode } from './messages.ts'

export const sandboxes = new Sandboxes(() =>
  requireLoaded(import('../../player/worker.ts?script').then((script) => script.default())),
)

/** Throws the first compile error. */
export async function compileForPlayer(
  lab: Pick<Manifest, 'id' | 'exports' | 'files'>,
  files: Files,
  practiceUrl: string,
): Promise<LabCode> {
  const { Compiler } = await requireLoaded(import('./compiler.ts'))
  const name = lab.files[0]!
  const compiler = new Compiler(practiceUrl)
  try {
    const { scripts, faults } = (await compiler.compile(files))!
    const [fault] = faults
    if (fault?.line === 0) throw new Error(fault.message)
    if (fault !== undefined) throw new Error(`${fault.file}, line ${fault.line}: ${fault.message}`)
    return { ...scripts!, lab: lab.id, name, className: lab.exports[0]!, source: files[name]! }
  } finally {
    compiler.dispose()
  }
}
