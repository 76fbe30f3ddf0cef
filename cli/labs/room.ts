import { randomBytes } from 'node:crypto'
import { mkdirSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { labWorkPath, type LabWork } from '../../stage/messages.ts'
import { WrongUse } from '../shared/failure.ts'
import { workspaceRoot } from '../shared/project.ts'
import { readText } from '../../shared/read-text.ts'

/** The room that this computer belongs to. */
export interface LabRoom {
  /** `http://192.168.1.5:3030/`. */
  readonly address: string
  /** See {@link LabWork.from}. */
  readonly from: string
  readonly name?: string | undefined
}

/** What the commands of labs can be told of the room. */
export interface RoomOptions {
  /** Its address, or `none` to leave it. */
  readonly room?: string
  readonly name?: string
}

const file = join(workspaceRoot, '.peerlab', 'room.json')
/** A workshop's day, in ms. Tomorrow somebody else may have the address. */
const lifetime = 12 * 3_600_000

/** The room that was named now or last. Undefined where none is known. */
export function roomOf({ room: address, name }: RoomOptions): LabRoom | undefined {
  if (address === 'none') return void rmSync(file, { force: true })
  const known = readRoom()
  if (address === undefined && (name === undefined || known === undefined)) return known
  const room = {
    address: address === undefined ? known!.address : readAddress(address),
    from: known?.from ?? randomBytes(12).toString('base64url'),
    name: name ?? known?.name,
  }
  mkdirSync(dirname(file), { recursive: true })
  writeFileSync(file, JSON.stringify(room))
  return room
}

/**
 * Tells the room which tasks of a lab pass, once that is known. The connection is made meanwhile, and given up if it is not
 * there by then: a room that is gone neither slows a check down nor makes it fail.
 *
 * @param passed undefined where there is nothing to tell
 */
export function tellRoom(lab: string, passed: Promise<readonly string[] | undefined>): void {
  const room = roomOf({})
  if (room === undefined) return void passed.catch(() => undefined) // whoever asked for the check hears of it
  // An import would also load all of Node's fetch, for every check.
  const { Agent, request } = process.getBuiltinModule('node:http')
  const asked = request(new URL(labWorkPath, room.address), { method: 'POST', agent: new Agent() })
  asked.on('error', () => {}).on('response', (response) => response.resume())
  // Whoever waits for the check does not wait for the answer.
  asked.on('socket', (socket) => socket.once('connect', () => socket.unref()))
  asked.flushHeaders()
  const { from } = room
  const send = (tasks: readonly string[] | undefined): void => {
    if (tasks === undefined || asked.socket?.readyState !== 'open') asked.destroy()
    else asked.end(JSON.stringify({ from, lab, passed: tasks } satisfies LabWork))
  }
  passed.then(send, () => send(undefined))
}

/** People type what they see on the projector, which has no `http://`. */
function readAddress(text: string): string {
  const address = /^\w+:\/\//.test(text) ? text : `http://${text}`
  if (URL.canParse(address) && new URL(address).protocol === 'http:') return new URL('/', address).href
  throw new WrongUse(
    `--room cannot be "${text}".`,
    'Use the address that the leader shows with the key q, for example: --room 192.168.1.5:3030',
  )
}

function readRoom(): LabRoom | undefined {
  try {
    if (Date.now() - statSync(file).mtimeMs > lifetime) return undefined
    const room = JSON.parse(readText(file)) as LabRoom
    return URL.canParse(room.address) ? room : undefined
  } catch {
    return undefined
  }
}
