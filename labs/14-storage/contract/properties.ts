import { each, names, plural, violation, who, type ViolationFacts } from '@peerlab/engine/judging'
import { keeper, type RollCallRound, type StorageProperty } from './evidence.ts'
import { downloadSlots, pieceSlots, siteBars } from './figures.ts'

/**
 * Finds a site that received a piece and now has at least two more pieces than another site that has a free disk.
 * Returns both sites.
 */
function findImbalance({
  disks,
  stored,
}: RollCallRound): { readonly full: SiteCount; readonly free: SiteCount } | undefined {
  const sites = new Map<number, SiteCount>()
  for (const [disk, { site, pieces }] of disks) {
    const count = sites.get(site) ?? { site, pieces: 0, freeDisks: 0 }
    const uploads = stored.filter((each) => each.disk === disk).length
    count.pieces += pieces.length + uploads
    if (pieces.length + uploads === 0) count.freeDisks++
    sites.set(site, count)
  }
  for (const { disk } of stored) {
    const full = sites.get(disks.get(disk)?.site ?? -1)
    const free = [...sites.values()].find(({ pieces, freeDisks }) => freeDisks > 0 && pieces < (full?.pieces ?? 0) - 1)
    if (full !== undefined && free !== undefined) return { full, free }
  }
  return undefined
}

interface SiteCount {
  readonly site: number
  pieces: number
  freeDisks: number
}

export const storesAll: StorageProperty = {
  title: 'the initial upload stores every piece',
  check({ rolls: [first], total, trace }) {
    const pieces = new Set(first?.stored.map(({ piece }) => piece))
    if (pieces.size === total) return undefined
    return violation('storage/store-all', {
      should: `The keeper should store ${total} pieces, since ${plural(first?.disks.size ?? 0, 'disk')} responded`,
      but: `it uploaded ${plural(pieces.size, 'distinct piece')}`,
      cause: 'Does #chooseDisks return as many disks as it was asked for?',
      method: '#chooseDisks',
      at: first?.event.number ?? trace.length,
      measured: { name: 'Pieces stored', value: pieces.size, limit: total },
    })
  },
}

export const onePiecePerDisk: StorageProperty = {
  title: 'each disk stores at most one piece',
  check({ rolls }) {
    for (const { disks, stored } of rolls) {
      for (const [i, { event, disk, piece }] of stored.entries()) {
        const before = stored.slice(0, i).find((each) => each.disk === disk)
        const [own] = disks.get(disk)?.pieces ?? []
        if (disks.has(disk) && before === undefined && own === undefined) continue
        const has =
          before === undefined
            ? `which had reported holding piece ${own}`
            : `to which it had just sent piece ${before.piece}`
        return violation('storage/one-piece-per-disk', {
          should: `The keeper should store piece ${piece} on an empty disk`,
          but: `it chose ${who(disk)}, ${disks.has(disk) ? has : "which hadn't answered the roll call"}`,
          packet: { to: disk, message: { type: 'store', piece } },
          at: event.number,
          mark: 'wrong disk',
          method: '#chooseDisks',
        })
      }
    }
    return undefined
  },
}

export const fillsEvenly: StorageProperty = {
  title: 'a new piece never puts its site two pieces ahead of another site that has a free disk',
  check({ rolls }) {
    for (const roll of rolls) {
      const imbalance = findImbalance(roll)
      if (imbalance === undefined) continue
      const { full, free } = imbalance
      return violation(roll.isFirst ? 'storage/spread-upload' : 'storage/spread-repair', {
        should: `${roll.isFirst ? 'The upload' : 'A repair'} should spread the pieces evenly across sites`,
        but: `site ${full.site} ended up with ${full.pieces} and site ${free.site} with ${free.pieces}`,
        note: `Site ${free.site} still had ${plural(free.freeDisks, 'free disk')}.`,
        cause: roll.isFirst
          ? 'Do you pick the site with the fewest pieces, and update its count after each pick?'
          : "Does a site's count include both its existing pieces and the new ones?",
        figure: siteBars(
          roll,
          new Map([
            [full.site, 'too many'],
            [free.site, 'had a free disk'],
          ]),
        ),
        at: roll.stored[0]!.event.number,
        mark: 'uneven placement',
        method: '#chooseDisks',
      })
    }
    return undefined
  },
}

export const repairsInTime: StorageProperty = each(
  'all missing pieces are rebuilt when only needed + 1 distinct pieces remain',
  ({ rolls }) => rolls,
  (roll, { needed, total }) => {
    const { isFirst, isOver, isDisturbed, left, stored } = roll
    if (isFirst || !isOver || isDisturbed || left.size !== needed + 1) return undefined
    const rebuilt = new Set(stored.map(({ piece }) => piece))
    const missing = Array.from({ length: total }, (_, piece) => piece).filter((piece) => !left.has(piece))
    const skipped = missing.filter((piece) => !rebuilt.has(piece))
    if (skipped.length === 0) return undefined
    return violation(rebuilt.size === 0 ? 'storage/repair-in-time' : 'storage/repair-all', {
      should: `The keeper should rebuild ${plural(missing.length, 'piece')} when only ${left.size} of ${total} remain (needed + 1)`,
      but:
        rebuilt.size === 0
          ? describeTransfers(roll)
          : `it skipped ${skipped.length > 2 ? `${skipped.length} of them` : names(skipped, 'piece ')}`,
      note: describeCopies(roll),
      figure: pieceSlots(roll, total, skipped),
      ...guessFailedStep(roll, needed),
      mark: 'no full repair follows',
    })
  },
)

function describeTransfers({ fetched, stored }: RollCallRound): string {
  return `it downloaded ${fetched.length} and uploaded ${stored.length}`
}

function describeCopies({ disks, left, fetched }: RollCallRound): string | undefined {
  // Duplicates can only explain a repair that never started.
  if (fetched.length > 0) return undefined
  const { length } = [...disks.values()].flatMap(({ pieces }) => pieces)
  return length > left.size
    ? `The disks reported ${length} pieces, of which only ${left.size} are distinct.`
    : undefined
}

/** Any of the student's three methods can stop a repair, and the transfers suggest which one did. */
function guessFailedStep({ fetched, stored }: RollCallRound, needed: number): Pick<ViolationFacts, 'cause' | 'method'> {
  if (stored.length > 0)
    return {
      cause: '#piecesToRebuild may have left out pieces, or #chooseDisks may have returned too few disks.',
      method: null,
    }
  if (fetched.length === 0)
    return { cause: '#piecesToRebuild may have returned an empty list.', method: '#piecesToRebuild' }
  if (fetched.length > needed)
    return { cause: '#isValidPiece may have rejected intact pieces.', method: '#isValidPiece' }
  return { cause: '#chooseDisks may have returned no disks.', method: '#chooseDisks' }
}

export const rebuildsOnlyMissing: StorageProperty = {
  title: 'only missing pieces are rebuilt, and each one only once',
  check({ rolls }) {
    for (const { disks, isFirst, left, stored } of rolls) {
      for (const [i, { event, piece, disk }] of stored.entries()) {
        const duplicate = stored.slice(0, i).find((each) => each.piece === piece)
        if (duplicate === undefined && (isFirst || !left.has(piece))) continue
        const holder = duplicate?.disk ?? [...disks].find(([, { pieces }]) => pieces.includes(piece))![0]
        return violation(duplicate ? 'storage/rebuild-once' : 'storage/rebuild-only-missing', {
          should: `The keeper should rebuild ${duplicate ? 'each piece once' : 'only missing pieces'}`,
          but: `it rebuilt piece ${piece}, which ${who(holder)} had already ${duplicate ? 'been sent' : 'reported holding'}`,
          packet: { to: disk, message: { type: 'store', piece } },
          at: event.number,
          mark: 'not missing',
          method: '#piecesToRebuild',
        })
      }
    }
    return undefined
  },
}

export const rebuildsFromFetchedPieces: StorageProperty = {
  title: 'pieces are rebuilt from downloaded pieces and match the originals',
  check({ rolls, needed, pieces }) {
    for (const { fetched, isFirst, stored } of rolls) {
      const [first] = stored
      if (first === undefined) continue
      if (!isFirst && fetched.length < needed) {
        return violation('storage/fetch-first', {
          should: `The keeper should fetch ${needed} pieces before rebuilding any`,
          but: `it fetched only ${fetched.length}`,
          note: "The keeper doesn't store the file itself.",
          at: first.event.number,
          packet: 'store',
          mark: 'too early',
        })
      }
      const wrong = stored.find(({ piece, data }) => pieces[piece]?.join() !== data.join())
      if (wrong === undefined) continue
      return violation('storage/verify-pieces', {
        should: `Rebuilt piece ${wrong.piece} should match the original`,
        but: 'the keeper stored different bytes',
        packet: { to: wrong.disk, message: { type: 'store', piece: wrong.piece } },
        ...describeCorruption(fetched, pieces),
        at: wrong.event.number,
        mark: 'wrong bytes',
      })
    }
    return undefined
  },
}

/** Describes the corrupt download that preceded a bad rebuild, if there was one. */
function describeCorruption(fetched: RollCallRound['fetched'], pieces: readonly Uint8Array[]): Partial<ViolationFacts> {
  const bad = fetched.find(({ piece, data }) => pieces[piece]?.join() !== data.join())
  if (bad === undefined) return { method: null }
  const other = pieces.findIndex((piece) => piece.join() === bad.data.join())
  const original = pieces[bad.piece] ?? new Uint8Array()
  const offset = original.findIndex((byte, i) => byte !== bad.data[i])
  const damage =
    original.length === bad.data.length
      ? `Its length is right (${original.length} bytes), and it first differs at offset ${offset}.`
      : `It has ${plural(bad.data.length, 'byte')} instead of ${original.length}.`
  return {
    note:
      other < 0
        ? `Node ${bad.disk} returned corrupt data for piece ${bad.piece}. ${damage}`
        : `Node ${bad.disk} returned the contents of piece ${other} for piece ${bad.piece}.`,
    figure: downloadSlots(fetched, bad, other < 0 ? 'corrupt' : `really piece ${other}`),
    method: '#isValidPiece',
  }
}

export const survivesSiteLoss: StorageProperty = {
  title: 'the keeper only postpones a repair if the file would survive a fire at any one site',
  check({ rolls, needed }) {
    for (const roll of rolls) {
      const { event, disks, fetched, isFirst, isOver, isDisturbed, left, stored } = roll
      const hasTried = stored.length > 0 || (fetched.length > 0 && isDisturbed)
      // If the file is already lost, the mistake happened in an earlier roll call.
      if (isFirst || !isOver || hasTried || left.size < needed) continue
      const sites = new Set([...disks.values()].map(({ site }) => site))
      for (const burning of sites) {
        const others = [...disks.values()].filter(({ site }) => site !== burning)
        const surviving = new Set(others.flatMap(({ pieces }) => pieces)).size
        if (surviving >= needed) continue
        return violation('storage/survive-site-loss', {
          should: `The keeper should repair, because a fire at site ${burning} would leave ${plural(surviving, 'piece')} and ${needed} are needed`,
          but: describeTransfers(roll),
          note: describeCopies(roll),
          figure: siteBars(roll, new Map([[burning, `only ${surviving} elsewhere`]])),
          ...guessFailedStep(roll, needed),
          at: event.number,
          mark: 'no repair follows',
        })
      }
    }
    return undefined
  },
}

/** The maximum number of pieces transferred per rebuilt piece. */
const maxTransfersPerPiece = 2.5

export const limitsRepairTraffic: StorageProperty = {
  title: `each repair transfers at most ${maxTransfersPerPiece} pieces per rebuilt piece`,
  check({ rolls }) {
    for (const roll of rolls) {
      const { fetched, isFirst, stored } = roll
      const [first] = stored
      const transfersPerPiece = (fetched.length + stored.length) / stored.length
      if (isFirst || first === undefined || transfersPerPiece <= maxTransfersPerPiece) continue
      return violation('storage/repair-traffic', {
        should: `The keeper should transfer at most ${maxTransfersPerPiece} pieces for each one that it rebuilds`,
        but: describeTransfers(roll),
        note: `The disks still had ${plural(roll.left.size, 'distinct piece')}.`,
        method: '#piecesToRebuild',
        cause: 'The repair may have started while too few pieces were missing.',
        at: first.event.number,
        measured: { name: 'Transfers per rebuilt piece', value: transfersPerPiece, limit: maxTransfersPerPiece },
      })
    }
    return undefined
  },
  measure: ({ run }) => ({
    name: 'Transfers per rebuilt piece',
    value: run.world.measures()['price'] ?? 0,
    limit: maxTransfersPerPiece,
  }),
}
