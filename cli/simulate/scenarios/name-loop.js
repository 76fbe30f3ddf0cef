/**
 * A thread that says where the main one is when that does nothing else for long: a loop in the user's file may not end. Plain
 * JavaScript, so that it starts quickly.
 */
import { readFileSync, writeSync } from 'node:fs'
import { Session } from 'node:inspector'
import { SourceMap } from 'node:module'
import { fileURLToPath } from 'node:url'
import { workerData } from 'node:worker_threads'

/** `beats` counts the events of runs; `module` is the file's bundle, and `typed` its name; `patience` is in ms. */
const { beats, module, typed, patience } = workerData
let last = -1
/** The function that the main thread was in when this one looked first, and since when there was no event. */
let seen
let isDone = false

// It never ends by itself: answers of the main thread come only while something is left to do here.
setInterval(() => {
  const now = Atomics.load(beats, 0)
  if (now !== last) seen = undefined
  else if (!isDone) look()
  last = now
}, patience / 2)

/** Once is not enough: a thread that was only waiting is stopped at whatever it does next. */
function look() {
  const session = new Session()
  session.connectToMainThread()
  let script
  session.on('Debugger.scriptParsed', ({ params: { url, scriptId } }) => {
    if (url === module) script = scriptId
  })
  session.on('Debugger.paused', ({ params }) => {
    const frame = params.callFrames.find(({ location }) => location.scriptId === script)
    session.post('Debugger.resume')
    session.disconnect()
    const place = frame && JSON.stringify(frame.functionLocation)
    if (place !== undefined && place === seen && !isDone) tell(frame.location)
    seen = place
  })
  session.post('Debugger.enable')
  session.post('Debugger.pause')
}

function tell({ lineNumber, columnNumber }) {
  isDone = true
  const [, map] = /sourceMappingURL=data:application\/json;base64,(\S+)/.exec(
    readFileSync(fileURLToPath(module), 'utf8'),
  )
  const { originalLine } = new SourceMap(JSON.parse(Buffer.from(map, 'base64'))).findEntry(lineNumber, columnNumber)
  // The main thread would write what this one prints, and has no time for that.
  writeSync(2, `${typed}, line ${originalLine + 1}: does a loop here not end? Nothing else happens. Ctrl+C stops it.\n`)
}
