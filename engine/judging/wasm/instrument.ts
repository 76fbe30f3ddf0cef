/**
 * Adds a step counter and a memory limit to a module, and exports its mutable globals so that we can snapshot it. We
 * only append to the module's lists, so existing indexes stay valid.
 *
 * The module sees a virtual memory size. A real memory can't shrink, so that's what lets a new node reuse an instance.
 */
import {
  emptyBlock,
  encodeName,
  exportKinds,
  header,
  i32,
  op,
  Reader,
  sectionIds,
  sized,
  unsigned,
  Writer,
} from './binary.ts'
import { pagesPerMiB, wasmLimits } from './limits.ts'
import { meterFunction, type Probes } from './meter-code.ts'
import { reservedPrefix, type ModuleInfo } from './read-module.ts'

/**
 * The globals that we add, each exported under its name with {@link reservedPrefix}.
 * - `fuel`: the steps that the current request has left.
 * - `pages`: the virtual size of the memory.
 * - `maxPages`: how far the memory may grow during the current request.
 * - `fault`: one of {@link faults} if a limit caused a trap, and otherwise 0.
 */
export const controlNames = ['fuel', 'pages', 'maxPages', 'fault'] as const

export type ControlName = (typeof controlNames)[number]

export const faults = { memoryLimit: 1, hostMemory: 2 } as const

/** A bulk memory instruction costs one step per 2^4 bytes. */
const bytesPerStepLog2 = 4

type Code = readonly number[]

export function instrument(module: ModuleInfo): Uint8Array {
  const { sections, typeCount, functionCount, globalCount, mutableGlobals, initialPages } = module
  const { probes, helpers } = generateCode(module)
  const exportOf = (name: string, kind: number, index: number): Code => [
    ...encodeName(reservedPrefix + name),
    kind,
    ...unsigned(index),
  ]
  const start = sections.get(sectionIds.start)
  const additions = new Map<number, readonly Code[]>([
    [sectionIds.type, [[0x60, 1, i32, 1, i32]]],
    [sectionIds.function, helpers.map(() => unsigned(typeCount))],
    [sectionIds.global, controlNames.map(() => [i32, 1, op.const, 0, op.end])],
    [
      sectionIds.export,
      [
        ...controlNames.map((name, i) => exportOf(name, exportKinds.global, globalCount + i)),
        ...mutableGlobals.map((index, i) => exportOf(`global${i}`, exportKinds.global, index)),
        // We call the start function ourselves, once the limits are set.
        ...(start === undefined ? [] : [exportOf('start', exportKinds.function, new Reader(start).integer())]),
      ],
    ],
    [sectionIds.code, helpers.map(sized)],
  ])
  const out = new Writer(
    Math.ceil(1.5 * [...sections.values()].reduce((sum, { length }) => sum + length, functionCount)),
  )
  out.write(header)
  for (const id of Object.values(sectionIds)) {
    const contents = sections.get(id)
    const added = additions.get(id)
    if (id === sectionIds.start || (contents === undefined && added === undefined)) continue
    out.write([id]).block(() => {
      if (id === sectionIds.memory)
        return void out.write([1, 1, ...unsigned(initialPages), ...unsigned(wasmLimits.nodeMiB * pagesPerMiB)])
      if (added === undefined) return void out.write(contents!)
      const reader = new Reader(contents ?? Uint8Array.of(0))
      const count = reader.integer()
      out.write(unsigned(count + added.length))
      if (id !== sectionIds.code) out.write(reader.rest())
      else for (let i = 0; i < count; i++) out.block(() => meterFunction(reader.block(), probes, out))
      out.write(added.flat())
    })
  }
  return out.finish()
}

/** Returns the probes, and the bodies of the two functions of type `(i32) -> i32` that they call. */
function generateCode({ globalCount, functionCount }: ModuleInfo): { probes: Probes; helpers: readonly Code[] } {
  const get = (name: ControlName): Code => [op.globalGet, ...unsigned(globalCount + controlNames.indexOf(name))]
  const set = (name: ControlName): Code => [op.globalSet, ...get(name).slice(1)]
  const trapIf = (...code: Code): Code => [op.if, emptyBlock, ...code, op.unreachable, op.end]
  const setFault = (fault: number): Code => [op.const, fault, ...set('fault')]
  const argument = [op.localGet, 0]
  const spend = (amount: Code): Code => [
    ...[...get('fuel'), ...amount, op.subtract, ...set('fuel')],
    ...[...get('fuel'), op.const, 0, op.lessSigned, ...trapIf()],
  ]
  const chargeBytes = [0, ...spend([...argument, op.const, bytesPerStepLog2, op.shiftRightUnsigned]), ...argument]
  const missingPages = [...get('pages'), ...argument, op.add, op.memorySize, 0, op.subtract]
  const grow = [
    0,
    ...[...argument, ...get('maxPages'), ...get('pages'), op.subtract, op.greaterUnsigned],
    ...trapIf(...setFault(faults.memoryLimit)),
    ...[...missingPages, op.const, 0, op.greaterSigned, op.if, emptyBlock],
    ...[...missingPages, op.memoryGrow, 0, op.const, 0, op.lessSigned, ...trapIf(...setFault(faults.hostMemory))],
    op.end,
    ...get('pages'), // The previous size is the result.
    ...[...get('pages'), ...argument, op.add, ...set('pages')],
  ]
  return {
    probes: {
      step: Uint8Array.from(spend([op.const, 1])),
      chargeBytes: Uint8Array.of(op.call, ...unsigned(functionCount)),
      size: Uint8Array.from(get('pages')),
      grow: Uint8Array.of(op.call, ...unsigned(functionCount + 1)),
    },
    helpers: [chargeBytes, grow].map((body) => [...body, op.end]),
  }
}
