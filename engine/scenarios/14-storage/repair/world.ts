import { exponentialSpans, startChurn } from '../../../core/churn.ts'
import type { Message } from '../../../core/data.ts'
import { ErasureCode } from '../../../crypto/erasure-code.ts'
import { sha256 } from '../../../crypto/hash.ts'
import { uniformLatency } from '../../../core/latency.ts'
import { deriveStream } from '../../../core/random.ts'
import type { Millis } from '../../../core/time.ts'
import { topologyFromEdges } from '../../../core/topology.ts'
import { repairTraffic } from '../../../measures/coded-storage.ts'
import {
  FileKeeper,
  isPieceData,
  isStorageRequest,
  PieceStore,
  type StorePiece,
} from '../../../protocols/coded-storage/index.ts'
import { idToHex } from '../../../protocols/contact.ts'
import type { ScenarioContext, World } from '../../../framework/define-scenario.ts'
import { HeldPieces } from '../../shared/held-pieces.ts'
import { ratio } from '../../shared/ratio.ts'
import { thinned } from '../../shared/thinned.ts'
import { worldOf } from '../../../framework/world-of.ts'
import type { Values } from './parameters.ts'

/** Generates the contents of an owner's file from the seed. */
export function keptFile(seed: number, owner = 0): Uint8Array {
  const random = deriveStream(seed, 'file', owner)
  return Uint8Array.from({ length: 240 }, () => random.integer(256))
}

/** The first file's repair threshold, its piece count over time, and its repairs. */
export type RepairHistory = {
  /** Null if a lab's code chooses the threshold. */
  readonly repairAt: number | null
  readonly left: readonly (readonly [time: Millis, left: number])[]
  /** Each repair, with the number of pieces that it downloaded and rebuilt. */
  readonly repairs: readonly {
    readonly time: Millis
    readonly node: number
    readonly fetched: number
    readonly made: number
  }[]
}
type Repair = RepairHistory['repairs'][number]

/** The first `files` nodes each own a file, and the rest are disks. */
export function repairWorld({ parameters: values, seed, substitute, simulate }: ScenarioContext<Values>): World {
  const { size, files: owners, needed, total, lifetime, away, sites, latency, checkInterval } = values
  new ErasureCode({ needed, total }) // Throws if the parameters are invalid.
  if (size - owners < total) {
    throw new RangeError(
      `size ${size} is too small for ${owners} owners and ${total} pieces. Use at least ${owners + total} nodes.`,
    )
  }
  const repairAt = substitute === undefined ? values.repairAt : null
  const contents = Array.from({ length: owners }, (_, owner) => keptFile(seed, owner))
  /** The hash of each owner's file. */
  const files = contents.map((data) => idToHex(sha256(data)))
  const disks = Array.from({ length: size - owners }, (_, i) => owners + i)
  const edges = files.flatMap((_, owner) => disks.map((disk) => [owner, disk] as const))
  const simulation = simulate({
    topology: topologyFromEdges(size, edges),
    latency: uniformLatency(latency / 2, latency * 1.5),
    protocol(host, node, incarnation, lab) {
      if (node >= owners) return new PieceStore(host, { site: node % sites, isNew: incarnation > 0 })
      const options = { needed, total, checkInterval, timeout: 4 * latency + 1 }
      return lab?.(options) ?? new FileKeeper(host, { ...options, repairAt: values.repairAt })
    },
  })
  startChurn(simulation, { nodes: disks, up: exponentialSpans(lifetime), down: exponentialSpans(away) })
  simulation.schedule(0, 'keep', () => {
    for (const [owner, data] of contents.entries()) simulation.command(owner, { type: 'keep', data })
  })

  const held = new HeldPieces()
  simulation.observe(held)
  /** The first file's piece count, recorded each time it changes. */
  const left: [time: Millis, left: number][] = [[0, 0]]
  function recordPieceCount(): void {
    const now = held.availableCount(files[0]!)
    if (now !== left.at(-1)![1]) left.push([simulation.now, now])
  }

  /** Pieces that have been uploaded before. Uploading one of them again counts as a repair. */
  const uploaded = new Set<string>()
  /** Disks that received a piece during a repair. */
  const repairedDisks = new Set<number>()
  /** The number of pieces transferred, excluding the initial upload. */
  const count = { fetched: 0, made: 0 }
  /** The repair traffic per file, in multiples of the file size. */
  const trafficPerFile = (): number => (count.fetched + count.made) / (needed * owners)
  function isRepair(node: number, { file, piece }: StorePiece): boolean {
    const name = `${file}/${piece}`
    const wasUploaded = uploaded.has(name)
    uploaded.add(name)
    if (wasUploaded) repairedDisks.add(node)
    return wasUploaded
  }
  simulation.observe({
    onEvent(_number, time, kind, node, _peer, subject) {
      if (kind !== 'message') return
      const message = subject as Message
      if (isPieceData(message) && node < owners && message.data !== null) count.fetched++
      else if (!isStorageRequest(message) || message.type !== 'store' || node < owners) return
      else if (isRepair(node, message)) count.made++
    },
  })

  /**
   * Returns null if repair is disabled or the threshold is unknown. Files start with all their pieces, so the expected
   * traffic is half a repair less than the steady-state rate would predict.
   */
  function expected(): number | null {
    if (repairAt === null || repairAt < needed || needed === total) return null
    const at = Math.min(repairAt, total - 1)
    const trafficPerRepair = (needed + total - at) / needed
    const traffic = repairTraffic({ needed, total, repairAt: at, lifetime })
    return Math.max(0, simulation.now * traffic - trafficPerRepair / 2)
  }

  const repairs: Repair[] = []
  return worldOf(simulation, 'repair traffic', {
    actions: {
      fire({ site }) {
        const burning = disks.filter((disk) => disk % sites === site)
        simulation.control('fire', () => {
          for (const disk of burning) simulation.crash(disk)
          simulation.schedule(simulation.now + away, 'new disks', () => {
            for (const disk of burning) simulation.restart(disk)
          })
        })
      },
    },
    on: {
      has: recordPieceCount,
      repair(node, { fetched, made }: Repair, time) {
        repairs.push({ time, node, fetched, made })
      },
    },
    onCrash(node) {
      repairedDisks.delete(node)
      recordPieceCount()
    },
    measures() {
      const pieces = files.map((file) => held.availableCount(file))
      return {
        moved: trafficPerFile(),
        expected: expected(),
        price: ratio(count.fetched + count.made, count.made),
        left: pieces.reduce((sum, each) => sum + each, 0) / owners,
        // No file has been uploaded at time 0, which is different from being lost.
        lost: simulation.now === 0 ? null : pieces.filter((each) => each < needed).length / owners,
        repairs: repairs.length,
        messages: simulation.packets.sent,
      }
    },
    formula() {
      const end = expected()
      return end === null
        ? null
        : {
            label: 'expected',
            points: [
              [0, 0],
              [Math.max(simulation.now, 1), end],
            ],
          }
    },
    state(node) {
      if (node < owners) return held.availableCount(files[node]!) < needed ? 'lost' : 'safe'
      if (!held.hasAny(node)) return 'empty'
      return repairedDisks.has(node) ? 'mended' : 'first'
    },
    stateWhenDown: () => 'gone',
    inspect: (node) => ({ pieces: held.at(node) }),
    history: (): RepairHistory => ({
      repairAt,
      left: thinned(left, 2000),
      repairs: thinned(
        repairs.filter(({ node }) => node === 0),
        500,
      ),
    }),
  })
}
