/**
 * The process that a debugger attaches to. It replays the handler calls of one run, and pauses before the call that
 * failed.
 */
import { writeSync } from 'node:fs'
import inspector from 'node:inspector'
import { setTimeout } from 'node:timers/promises'
import { Script } from 'node:vm'
import { formatLogLine, nameNodes, SubjectRecorder, type FailingRun, type NodeEvent } from '@peerlab/engine/judging'
import type { LabExports } from '../../../compiler/runtime/module-copies.ts'
import { restrictGlobals } from '../../../compiler/runtime/restrict-globals.ts'
import { printable } from '../../grading/printable.ts'
import { breakpointDelayMs, type DebugScript } from './debug-script.ts'
import { describeOperation, handlerNames, pauseReasons } from './describe-pause.ts'
import { pauseOnCall, pauseOnLine } from './pause.ts'
import { lookupOf, perform, ReplaySubject } from './replay.ts'

export interface DebugRequest {
  readonly script: DebugScript
  /** The failing run, or undefined if the file throws while loading. */
  readonly run: FailingRun | undefined
  /** The failure report, which we repeat in the debugger's console. */
  readonly message: string
  readonly port: number
}

const nodeConsole = console

function print(text: string): void {
  inspector.console.log(text)
  writeLine(text)
}

/** Output to a pipe can be asynchronous, in which case it wouldn't appear while the process is paused. */
function writeLine(text: string): void {
  try {
    writeSync(1, `${printable(text)}\n`)
  } catch {
    nodeConsole.log(printable(text)) // The pipe is full.
  }
}

process.once('message', (request: DebugRequest) => void debug(request))

async function debug({ script, run, message, port }: DebugRequest): Promise<void> {
  process.disconnect?.()
  const load = new Script(script.code, { filename: script.url }).runInThisContext() as () => LabExports
  waitForDebugger(port)
  await setTimeout(breakpointDelayMs)
  inspector.console.log(message)
  try {
    if (run === undefined) replayLoad(script, load)
    else replay(run, load)
  } catch (error) {
    print(`Your file threw ${String(error)}`)
  }
  print('The replay has ended.')
  // Otherwise, Node would wait for the debugger to detach.
  inspector.close()
}

function waitForDebugger(port: number): void {
  if (inspector.url() !== undefined) {
    // VS Code's JavaScript Debug Terminal attaches to every process before its first line runs.
    if (process.env['VSCODE_INSPECTOR_OPTIONS'] !== undefined) return
    inspector.close()
  }
  // Our VS Code launch configuration attaches when it sees this line.
  writeLine(`Waiting for a debugger on 127.0.0.1:${port}. Press Ctrl+C to stop.`)
  writeLine('  VS Code  In Run and Debug, start "Peerlab: attach to lab debug" (change its port if you used --port).')
  writeLine('  Chrome   Open chrome://inspect and click "Open dedicated DevTools for Node".')
  inspector.open(port, '127.0.0.1', true)
}

function replayLoad({ url, firstLine }: DebugScript, load: () => LabExports): void {
  restrictGlobals(print)
  print('Pausing at the top of your file, because it fails while loading.')
  pauseOnLine(url, firstLine)
  load()
}

function replay(run: FailingRun, load: () => LabExports): void {
  const nodeOf = lookupOf(run)
  let isMuted = false
  // Each node loads its own copy of the file, but the top-level output should only appear once.
  const reload = (): LabExports => {
    isMuted = true
    const exports = load()
    isMuted = false
    return exports
  }
  const subject = new ReplaySubject(reload, run.together)
  const recorder = new SubjectRecorder(subject)
  const name = (text: string): string => nameNodes(text, nodeOf)
  const helpers = { node: -1, now: 0, name: (value: unknown) => name(JSON.stringify(value) ?? String(value)) }
  Object.assign(globalThis, { peerlab: helpers })
  restrictGlobals((text) => {
    if (!isMuted) for (const line of recorder.label(name(text))) print(formatLogLine(line))
  })
  const target = findPausable(run, load())
  for (const [index, operation] of run.operations.entries()) {
    if (operation.kind !== 'call') helpers.node = operation.node
    if (operation.kind === 'deliver') helpers.now = operation.event.now
    if (index === target) {
      print(`Pausing in ${describeOperation(operation, nodeOf)}.`)
      const intended = describeOperation(run.operations[run.index]!, nodeOf)
      print(target === run.index ? pauseReasons[run.reason] : `Your class has no method for ${intended}.`)
    }
    const cancelPause = index === target ? pauseOnCall(subject.functionFor(operation)) : undefined
    const reply = perform(recorder.subject, operation)
    cancelPause?.()
    if (reply?.ok === false)
      print(name(`${describeOperation(operation, nodeOf)} threw ${reply.error.name}: ${reply.error.message}`))
  }
}

/** If the class doesn't define the failing handler, falls back to the last function that ran on that node. */
function findPausable({ operations, index }: FailingRun, exports: LabExports): number {
  const failing = operations[index]
  if (failing?.kind !== 'deliver') return index
  const earlier = operations.slice(0, index + 1)
  const created = earlier.findLast((each) => each.kind === 'create' && each.node === failing.node)
  if (created?.kind !== 'create') return index
  // Constructing a node would trigger the student's breakpoints, so we look for the handlers in the class instead.
  const Class = exports[created.setup.class]
  return earlier.findLastIndex(
    (each) =>
      each === created || (each.kind === 'deliver' && each.node === failing.node && hasHandler(Class, each.event)),
  )
}

/** Checks the source text of a class and its base classes, which also finds handlers that are assigned to fields. */
function hasHandler(Class: unknown, event: NodeEvent): boolean {
  if (typeof Class !== 'function') return false
  const name = handlerNames[event.kind]
  if (name in Object(Class.prototype) || new RegExp(`\\b${name} =`).test(Class.toString())) return true
  return hasHandler(Object.getPrototypeOf(Class), event)
}
