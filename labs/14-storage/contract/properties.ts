import { each, plural, violation, who, type ViolationFacts } from '@peerlab/engine/judging'
import type { RollCallRound, StorageProperty } from './evidence.ts'
import { choiceSlots, downloadSlots, rebuiltSlots, rollCallBars, siteBars, siteSlots } from './figures.ts'
import { describeSkipped, describeStall, describeTooFewDisks } from './repairs.ts'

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
  check({ rolls: [first], needed, total, trace }) {
    const pieces = new Set(first?.stored.map(({ piece }) => piece))
    if (pieces.size === total) return undefined
    const sites = new Set([...(first?.disks.values() ?? [])].map(({ site }) => site))
    const lookalike = new Map([
      [sites.size, 'the number of sites'],
      [needed, 'options.needed'],
    ]).get(pieces.size)
    return violation('storage/store-all', {
      ...describeTooFewDisks(first, total),
      note: pieces.size > 1 && lookalike ? `That equals ${lookalike}.` : undefined,
      at: first?.event.number ?? trace.length,
    })
  },
}

export const onePiecePerDisk: StorageProperty = {
  title: 'each disk stores at most one piece',
  check({ rolls }) {
    for (const roll of rolls) {
      const { disks, stored } = roll
      for (const [i, { event, disk, piece }] of stored.entries()) {
        const before = stored.slice(0, i).find((each) => each.disk === disk)
        const [own] = disks.get(disk)?.pieces ?? []
        if (disks.has(disk) && before === undefined && own === undefined) continue
        return violation('storage/one-piece-per-disk', {
          ...(disks.has(disk)
            ? {
                should: `The keeper should choose ${before ? 'each disk only once' : 'only empty disks'}`,
                but: `it chose ${who(disk)}${before ? ' again' : `, which already had piece ${own}`}`,
                figure: choiceSlots(roll, i),
              }
            : { should: "The keeper should choose a responding disk's peer address", but: `it chose ${who(disk)}` }),
          packet: { to: disk, message: { type: 'store', piece } },
          at: event.number,
          mark: 'wrong disk',
          fields: [],
          background: false,
          state: [],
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
        should: `${roll.isFirst ? 'The upload' : 'A repair'} should spread the pieces evenly`,
        but: `site ${full.site} has ${full.pieces} and site ${free.site} has ${free.pieces}`,
        note: describeSiteOrder(roll),
        figure: siteSlots(roll, { full: full.site, free: free.site }),
        state: [],
        at: roll.stored[0]!.event.number,
        mark: 'uneven placement',
        method: '#chooseDisks',
      })
    }
    return undefined
  },
}

/** Says which order the keeper's choices follow. */
function describeSiteOrder(roll: RollCallRound): string | undefined {
  const { disks, stored } = roll
  const free = new Map([...disks].filter(([, { pieces }]) => pieces.length === 0))
  const responders = [...free.keys()]
  if (stored.every(({ disk }, i) => disk === responders[i]))
    return 'It took the free disks in the order in which they responded, as if the counts per site never changed.'
  if (findImbalance({ ...roll, disks: free }) === undefined)
    return 'The new pieces alone are spread evenly, as if the sites had no old ones.'
  const sites = stored.map(({ disk }) => disks.get(disk)?.site)
  if (sites.every((site, i) => site === sites[i - 1] || sites.indexOf(site) === i))
    return 'It kept choosing the same site before it moved on to an emptier one.'
  const siteCount = new Set([...free.values()].map(({ site }) => site)).size
  const startsEvenly = roll.isFirst && new Set(sites.slice(0, siteCount)).size === siteCount
  return startsEvenly ? 'The choices were even until every site had one piece.' : undefined
}

export const missedRepairRule = 'storage/repair-in-time'

export const repairsInTime: StorageProperty = each(
  'all missing pieces are rebuilt when only needed + 1 distinct pieces remain',
  ({ rolls }) => rolls,
  (roll, evidence) => {
    const { needed, total } = evidence
    const { isFirst, isOver, isDisturbed, left, stored } = roll
    if (isFirst || !isOver || isDisturbed || left.size !== needed + 1) return undefined
    const rebuilt = new Set(stored.map(({ piece }) => piece))
    const missing = Array.from({ length: total }, (_, piece) => piece).filter((piece) => !left.has(piece))
    const skipped = missing.filter((piece) => !rebuilt.has(piece))
    if (skipped.length === 0) return undefined
    return violation(rebuilt.size === 0 ? missedRepairRule : 'storage/repair-all', {
      should: `The keeper should repair with only ${left.size} of ${total} pieces left`,
      figure: rollCallBars(roll, needed),
      state: [],
      ...(rebuilt.size === 0 ? describeStall(roll, evidence) : describeSkipped(roll, skipped, evidence)),
      mark: 'no full repair follows',
    })
  },
)

export const rebuildsOnlyMissing: StorageProperty = {
  title: 'only missing pieces are rebuilt, and each one only once',
  check({ rolls, total }) {
    for (const roll of rolls) {
      const { isFirst, left, stored } = roll
      for (const [i, { event, piece, disk }] of stored.entries()) {
        const duplicate = stored.slice(0, i).find((each) => each.piece === piece)
        if (duplicate === undefined && (isFirst || !left.has(piece))) continue
        const extra = stored.every((upload) => left.has(upload.piece)) ? 'rebuilt only' : 'also rebuilt'
        return violation(duplicate ? 'storage/rebuild-once' : 'storage/rebuild-only-missing', {
          should: `The keeper should rebuild ${duplicate ? 'each piece once' : 'just the missing pieces'}`,
          but: duplicate ? `it rebuilt piece ${piece} twice` : `it ${extra} pieces that disks still hold`,
          packet: { to: disk, message: { type: 'store', piece } },
          at: event.number,
          mark: 'not missing',
          figure: rebuiltSlots(roll, total),
          state: [],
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
    original.length === bad.data.length ? `is corrupt at byte ${offset} of ${original.length}` : 'has the wrong length'
  return {
    should: `The keeper should reject piece ${bad.piece}, which ${other < 0 ? damage : `has the contents of piece ${other}`}`,
    but: 'it used it',
    state: [],
    figure: downloadSlots(fetched, bad, other < 0 ? 'corrupt' : `really piece ${other}`),
    method: '#isValidPiece',
  }
}

export const survivesSiteLoss: StorageProperty = {
  title: 'the keeper only postpones a repair if the file would survive a fire at any one site',
  check(evidence) {
    const { rolls, needed, total } = evidence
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
          should: `The keeper should repair with ${left.size} of ${total} pieces left`,
          figure: siteBars(roll, burning, 'too risky to wait'),
          state: [],
          at: event.number,
          mark: 'no repair follows',
          ...describeStall(roll, evidence),
          ...(fetched.length === 0 && {
            note: `A fire at site ${burning} would leave ${plural(surviving, 'piece')}, and ${needed} are needed.`,
            // Uneven placement can also make a sensible threshold unsafe.
            method: rolls.some((each) => findImbalance(each) !== undefined) ? null : '#piecesToRebuild',
          }),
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
  check({ rolls, total }) {
    for (const roll of rolls) {
      const { fetched, isFirst, stored } = roll
      const [first] = stored
      const transfersPerPiece = (fetched.length + stored.length) / stored.length
      if (isFirst || first === undefined || transfersPerPiece <= maxTransfersPerPiece) continue
      return violation('storage/repair-traffic', {
        should: 'The keeper should wait until more pieces are missing',
        but: `it repaired with ${roll.left.size} of ${total} left`,
        note: `It downloaded ${plural(fetched.length, 'piece')} to upload ${stored.length}.`,
        state: [],
        method: '#piecesToRebuild',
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
