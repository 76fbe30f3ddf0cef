/**
 * The process in which the code under judgement runs: it makes realms, lends them its ear and its mouth, and touches
 * nothing of what comes out of them but text and bytes. Started with `--permission`; nothing that it says is trusted.
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setFlagsFromString } from 'node:v8'
import { constants, createContext, Script } from 'node:vm'
import { byteWork, type ByteWork } from './byte-work.ts'
import { closeNetwork } from './close-network.ts'
import { LineChannel } from './line-channel.ts'
import { ownRealms, realmOf, together } from './realms.ts'

/** In the realm, `realm.ts`. */
type Handle = (what: string, text: string, thrown?: unknown) => unknown

closeNetwork()
// All realms share what V8's first compiler makes, so it begins at once. The others compile a function again in each realm, so
// they wait ten to sixty times as long as usual. Older versions may not know these flags.
if (Number.parseInt(process.versions.v8) >= 13) {
  setFlagsFromString('--always-sparkplug')
  for (const after of ['maglev=4000', 'turbofan=100000', 'osr=30000'])
    setFlagsFromString(`--invocation-count-for-${after}`)
}

const [folder = '', input = '', output = ''] = process.argv.slice(2)
const script = (name: string): Script => new Script(readFileSync(join(folder, name), 'utf8'), { filename: name })
const realmScript = script('realm.js')
/** Read with the first question: the process may have started before anybody handed in. */
let labScript: Script | undefined
const broken = '{"ok":false,"error":{"name":"Error","message":"the code broke what answers for it"}}'

const done = '{"ok":true,"effects":[]}'

let realms = new Map<number, Handle>()
let salt = 0
let areTogether = false

const channel = new LineChannel({ input: Number(input), output: Number(output) })
for (let line = channel.read(); line !== undefined; line = channel.read()) if (!channel.write(answer(line))) break

/** A line is what to do, the node that it is for, and the rest: `deliver 7 [7,{"kind":"start","now":0}]`. */
function answer(line: string): string {
  const afterWhat = line.indexOf(' ')
  const afterNode = line.indexOf(' ', afterWhat + 1)
  const what = line.slice(0, afterWhat)
  const node = Number(line.slice(afterWhat + 1, afterNode))
  const text = line.slice(afterNode + 1)
  if (what === 'begin') {
    realms = new Map()
    salt = node
    areTogether = text === together
    return done
  }
  const number = areTogether ? ownRealms : realmOf(node, salt)
  // A node that crashes forgets all; where it has a realm of its own, the variables of the module as well.
  if (what === 'remove' && number < ownRealms) {
    realms.delete(number)
    return done
  }
  let handle = realms.get(number)
  if (handle === undefined) {
    const made = makeRealm()
    if (made.trouble !== undefined) return made.trouble
    realms.set(number, (handle = made.handle))
    // What the top of the file prints is told once, and not for each node.
    if (what === 'load') return made.said
  }
  return textOf(() => handle(what, text))
}

function makeRealm(): { readonly handle: Handle; readonly said: string; readonly trouble: string | undefined } {
  const lab = (labScript ??= script('lab.js'))
  const context = createContext(constants.DONT_CONTEXTIFY, {
    codeGeneration: { strings: false, wasm: false },
    // Of a promise nobody waits for nothing ever runs.
    microtaskMode: 'afterEvaluate',
  })
  const handle = (realmScript.runInContext(context) as (work: ByteWork) => Handle)(byteWork)
  let said: string
  try {
    lab.runInContext(context)
    said = textOf(() => handle('loaded', ''))
  } catch (error) {
    said = textOf(() => handle('threw', '', error))
  }
  return { handle, said, trouble: said.startsWith('{"ok":true') ? undefined : said }
}

/** Whatever is thrown in a realm is a thing of that realm: it is not looked at here. */
function textOf(ask: () => unknown): string {
  try {
    const said = ask()
    return typeof said === 'string' && !said.includes('\n') ? said : broken
  } catch {
    return broken
  }
}
