import type { Move } from './reader.ts'
import { each, repeat, type Solution } from './solution.ts'

const requests = (list: string): Move[] => list.split(', ').map((pair) => pair.replace(' ', ' requests piece '))

/** The figures of chapters 9 to 15. */
export const electiveSolutions: Record<string, Solution> = {
  '09-search/FloodReach': {
    moves: [...each('TTL %', 1, 1, 2, 1, 2, 4), 3000],
    shows: 'found with 112 queries',
    nearMiss: [...each('TTL %', 4, 4, 4), 3000],
  },
  '09-search/WalkerRace': {
    moves: [['Walkers', 4], 6000],
    shows: 'with 36 queries',
    nearMiss: [['Walkers', 16], 6000],
  },
  '09-search/KeywordLookup': {
    moves: ['each word too', 'submarine', 'live', 600],
    shows: '27 records instead of 8',
    isInstant: true,
  },
  '09-search/TwoSongs': { moves: [['Replicas of the favorite', 30]], shows: '30 to 10: 1.60' },
  '09-search/LeaveCopies': { moves: [...each('Search from node %', 1, 33, 8, 40), 3000], shows: '14 in all' },

  '10-swarms/PickPiece': {
    moves: [...requests('Ben 2, Cleo 1, Cleo 3, Ana 2, Ben 1, Ana 4, Ben 3, Cleo 2, Ana 3, Ben 4, Cleo 4'), 700],
    shows: 'Done in 5 rounds',
    isInstant: true,
  },
  '10-swarms/PickPiece seed-leaves': {
    moves: [...requests('Ben 3, Cleo 2, Cleo 4, Ben 2, Ana 3'), 700],
    shows: 'every piece survives',
    isInstant: true,
    nearMiss: requests('Ben 2, Cleo 2, Ana 3'),
  },
  '10-swarms/DrainBacklog': {
    moves: [
      ...[[2], [1, 3], [2, 5, 4], [1, 3, 8, 6]].flatMap((peers) => [
        ...each('Keep peer %, who is leaving', ...peers),
        'Next round',
      ]),
      900,
    ],
    shows: 'No one is waiting',
    isInstant: true,
    nearMiss: repeat(8, 'Next round'),
  },
  // These handles count down from the top, so 100 is a rate of zero.
  '10-swarms/EarnSlot': {
    moves: [
      ['Upload to Cleo', 0],
      ['Upload to Ben', 10],
      ['Upload to Eli', 30],
      ['Upload to Ana', 40],
    ],
    shows: '4 of 5',
  },
  '10-swarms/BreakTree': {
    moves: each('Close %, who forwards to 2', 'Ana', 'Eli'),
    shows: 'Ben, Cleo, Dev, Fay, Gus, Hal',
  },
  '10-swarms/BreakTree has-stripes': {
    moves: ['Ana', 'Cleo', 'Eli', 'Gus'].map((name, i) => `Close ${name}, who forwards stripe ${i + 1} to 4`),
    shows: '4 closed. No picture',
  },

  '11-trust/RatingGraph': {
    moves: ['Ann rates seller', 3000, 'seller rates Cem', 3000],
    shows: 'never gets out',
    nearMiss: ['Ann rates seller', 'Ben rates seller', 3000],
  },
  '11-trust/RatingGraph is-defense': {
    moves: ['Pre-trust Ben', 3000, '30%', 3000],
    shows: 'The clique holds 8%',
    nearMiss: ['Pre-trust Ann', '30%', 3000],
  },
  '11-trust/TraceDecoys': {
    moves: each('User % listens', 1, 2),
    shows: 'saved eight users',
    nearMiss: each('User % listens', 3, 1, 2),
  },
  '11-trust/EditRecord': {
    moves: [...each('last week: %', '€5', 'sig', 'v1'), 600],
    shows: 'price is stale',
    isInstant: true,
    ignores: /^today/,
    nearMiss: each('forged: %', '€99', 'v3', 'sig'),
  },
  '11-trust/AskAround': {
    moves: [...each('Node % ms away, serves v2', '1, 70', '4, 40'), 900],
    shows: 'believes €5. No honest response',
    isInstant: true,
    nearMiss: ['1'],
  },
  '11-trust/SwapKeys': {
    moves: ['peer IDs', 'Swap the seller’s key', 'Swap the buyer’s key', 'nothing'],
    shows: 'your own account',
  },
  '11-trust/RobEscrow': {
    moves: [...each('Ask the % to sign', 'seller', 'buyer', 'arbiter'), 'your pick', 900],
    shows: 'Stolen.',
    isInstant: true,
    nearMiss: ['Ship album', ...each('Ask the % to sign', 'seller', 'buyer')],
  },

  '12-privacy/DodgeTheSpy': {
    moves: ['Dandelion', 30_000, ...repeat(4, 'Publish from node 5', 30_000)],
    shows: 'never saw the stem',
  },
  '12-privacy/CaptureCircuit': {
    moves: [...each('Malicious relay %', 'E', 'B', 'E'), 2000, 'Relay H', 2000],
    shows: 'E: from B to H',
    nearMiss: ['Relay D', 'Malicious relay G', 2000],
  },
  '12-privacy/MatchTiming': {
    moves: [['Shift the site’s packets', 200]],
    shows: 'It’s Cem',
    nearMiss: ['in batches', ['Shift the site’s packets', 200]],
  },
  '12-privacy/KeepGuard': { moves: ['Rotate the entry every time', 4200, 'Relay C', 4200], shows: 'C is honest' },
  '12-privacy/SalaryShares': {
    moves: each('Open the share from %', 'Ann to Ben', 'Ann to Cem', 'Ben to Cem', 'Ben to Ann', 'Cem to Ann'),
    shows: 'Ann earns 30',
  },

  '13-chains/MineBlocks': {
    moves: [1, 2, 3].flatMap((block) => [`Mine block ${block}`, 4000]),
    shows: 'Three blocks beat two',
    nearMiss: [2, 1, 3].flatMap((block) => [`Mine block ${block}`, 4000]),
  },
  '13-chains/StealTheBike': {
    moves: [...repeat(3, 'Keep mining'), 1400, 'Publish'],
    shows: 'Reorg!',
    nearMiss: [...repeat(2, 'Keep mining'), 'Publish'],
  },
  '13-chains/SelfishPool': {
    moves: ['Keep mining', 'Publish', ...repeat(5, 'Keep mining'), 'Publish', 'Keep mining'],
    shows: '4 of 8 rewards',
    nearMiss: repeat(7, 'Publish', 'Keep mining'),
  },
  '13-chains/SplitStake': {
    moves: [
      ['cut', 10],
      ['day', 21],
    ],
    shows: 'Both are final',
    nearMiss: [
      ['cut', 9],
      ['day', 21],
    ],
  },
  '13-chains/WaitForBlocks': {
    moves: ['30%', ['deliver', 12]],
    shows: 'confirmation 12',
    nearMiss: ['20%', ['deliver', 12]],
  },
  '13-chains/PickQuorum': {
    moves: [
      'Vote from B for Carol',
      'four',
      ...each('Vote from %', 'B for Bob', 'C for Carol', 'B for Carol'),
      'Bribe B',
      'Vote from B for Carol',
      600,
    ],
    shows: 'needed an accomplice',
    isInstant: true,
  },

  '14-storage/MerkleProof': {
    moves: [
      'Check block 6, with a flying saucer',
      ...each('Ask for the hash of %', 'blocks 5 to 8', 'block 5', 'blocks 7 to 8', 'blocks 1 to 4'),
    ],
    shows: 'Forged!',
    nearMiss: [
      'Check block 6, with a flying saucer',
      ...each('Ask for the hash of %', 'block 5', 'block 7', 'block 8', 'blocks 1 to 4'),
    ],
  },
  '14-storage/CloseTheLaptop': {
    moves: [...each('% on your friend’s laptop', 'Fetch', 'Pin'), 'Close your laptop', ...repeat(2, 'Wait 20 h'), 900],
    shows: 'The pinned copy stays',
    isInstant: true,
    nearMiss: ['Fetch on your friend’s laptop', 'Close your laptop', ...repeat(2, 'Wait 20 h')],
  },
  '14-storage/SurviveTheFire': {
    moves: ['Oslo disk 3, has a piece', 'Pune disk 2, empty', ...each('Burn %', 'Pune', 'Lima', 'Oslo'), 1800],
    shows: 'Two pieces per building',
    isInstant: true,
    nearMiss: each('Burn %', 'Pune', 'Lima', 'Oslo'),
  },
  '14-storage/RepairInTime': {
    moves: [...repeat(3, 'Next month', 'Repair', 1800, 'Next month'), 'Next month'],
    shows: 'survived on 19 transfers',
    nearMiss: repeat(7, 'Repair', 'Next month'),
  },
  '14-storage/CheatTheAudit': {
    moves: [...each('Delete block %', 2, 6), 'Face ten audits', 3800],
    shows: 'You passed with 3 deleted',
    nearMiss: [...each('Delete block %', 2, 14), 'Face ten audits', 3800],
  },
  '14-storage/MeanAndMedian': {
    moves: [['Update 5', 80], 'median', ['Update 4', 34], ['Update 3', 26]],
    shows: 'median is yours, but it took 3',
  },

  '15-futures/RemovableNodes': {
    moves: [
      'Seize A, linked to B, C, D, E, and F',
      'Seize B, linked to A, C, G, H, and I',
      'Seize C, linked to B, A, J, K, and L',
      1400,
    ],
    shows: '6 cut off',
    isInstant: true,
  },
  '15-futures/RewireTheTown': {
    moves: [...each('Link %', 'E and F', 'F and G', 'G and H', 'J and K', 'L and D'), 1400],
    shows: 'tried all twelve',
    isInstant: true,
    nearMiss: each('Link %', 'D and E', 'E and F', 'F and G', 'G and H', 'J and K', 'L and D'),
  },
  '15-futures/DodgeTheBlocklist': {
    moves: ['qj.test: register', 'pass it on', 1400],
    shows: 'Everyone has it on day 1',
    isInstant: true,
    nearMiss: ['qj.test: register', ...repeat(3, 'Next day'), 'pass it on'],
  },
  '15-futures/FitTheHandshake': {
    moves: [...each('Upgrade the %', 'key exchange', 'server’s key', 'certificates'), 1600, ['window', 11]],
    shows: '15,844 bytes fit',
  },
  '15-futures/ShareTheAir': { moves: [['send', 44]], shows: 'Everyone hears you' },
}
