/** Runs in a browser, and checks a submission with the practice site's compiler and worker. */
import { replayLink } from '@peerlab/engine/judging'
import labModules from 'virtual:lab-modules'
import { gradeInWorker } from '../../../../apps/practice/checks/grade-in-worker.ts'
import { setWorkerChunks, workerFor } from '../../../../apps/practice/run-place.ts'
import { Compiler } from '../../../../ui/labs/code/compiler.ts'

const compiler = new Compiler()

const openLab = async (lab) => setWorkerChunks((await labModules[lab]()).default.workerChunks)

/** Returns each task's outcome, in the format of `gradeInSandbox()`. */
async function checkInPage({ lab, className, files, tasks }) {
  await openLab(lab)
  const { scripts, faults, isInterrupted } = (await compiler.compile(files))!
  if (isInterrupted) throw new Error(faults[0].message)
  const outcomes = {}
  for (let remaining = tasks; remaining.length > 0; remaining = tasks.filter((task) => !(task in outcomes))) {
    let current
    const request = { kind: 'judge', code: { ...scripts, lab, className, source: '' }, tasks: remaining }
    const listener = {
      onTaskStart: (task) => (current = task),
      onVerdict({ task, status, finding }) {
        const replay = finding && replayLink(finding, lab).replace(/;failed-check=.*/, '')
        outcomes[task] = { status, rule: finding?.rule, thrown: finding?.thrown, replay }
      },
    }
    const result = scripts
      ? await gradeInWorker(request, new AbortController().signal, listener)
      : { kind: 'unloadable' }
    if (result.kind === 'broken') throw new Error(result.message)
    if (result.kind === 'done') break
    for (const task of current === undefined ? remaining : [current]) outcomes[task] = { status: 'error' }
  }
  return outcomes
}

/** Returns the fingerprint that the player gets for a run. */
async function replayInPage({ className, files, spec }) {
  await openLab(spec.lab)
  const { scripts } = (await compiler.compile(files))!
  const worker = workerFor({ kind: 'runs', code: { ...scripts, name: 'lab', className, source: '' } })
  worker.postMessage({ kind: 'run', id: 1, spec })
  const response = await new Promise((resolve) => {
    worker.onmessage = ({ data }) => ['recording', 'refused'].includes(data.kind) && resolve(data)
  })
  worker.terminate()
  return response.recording?.fingerprint ?? response.message
}

Object.assign(globalThis, { checkInPage, replayInPage })
