import { electiveSolutions } from './elective-solutions.ts'
import { each, repeat, type Solution } from './solution.ts'

const longCut = ['Kill the bootnode', 'Cut the cable', 10_000, 'Repair the cable']

export const solutions: Record<string, Solution> = {
  'essay/DownloadFigure': { moves: ['Everyone at once', 40_000], shows: 'Everyone has the file' },
  'essay/DownloadFigure is-swarm': {
    moves: ['Everyone at once', 'Switch off the server', 20_000],
    shows: 'Everyone has the file',
  },
  'essay/GossipFigure is-flood': {
    moves: [...each('Crash peer %', 1, 3, 5, 7, 11, 17), 6000],
    shows: '6 crashed',
  },
  'essay/GossipFigure': { moves: [['Fanout', 1], 6000, 'on', 20_000], shows: 'Fanout 1 with repair' },
  'essay/LookupFigure': { moves: ['Ask peer 51', 'Ask peer 26'], shows: 'asked 2 of 19' },
  'essay/NatFigure': {
    moves: ['Bob sends to Alice', 3000, 'Alice sends to Bob', 3000],
    shows: 'passes for a reply',
  },
  'essay/NatFigure is-symmetric': {
    moves: ['Alice sends via relay', 6000],
    shows: 'relay’s expense',
    nearMiss: ['Bob sends to Alice', 3000, 'Alice sends to Bob', 3000],
  },
  'essay/EclipseFigure': { moves: [['Identities', 24]], shows: 'Eclipsed.' },
  'essay/EclipseFigure is-defended': { moves: [['Ranges', 4]], shows: 'Eclipsed.' },

  '01-centralized-vs-decentralized/PieceRing': {
    moves: [...each('Switch % on', 'Ben', 'Cleo', 'Dev', 'Eli', 'Fay', 'Gus', 'Hal'), 20_000],
    shows: '7 users are taking turns',
  },
  '01-centralized-vs-decentralized/PieceRing users-upload': {
    moves: ['Switch server off', 'Switch Ben on', 10_000],
    shows: 'server is off',
  },
  [`01-centralized-vs-decentralized/SearchRing :choices="['Central index', 'Supernodes']"`]: {
    moves: ['Switch off machine 1 index', 10_000],
    shows: 'lost the song: 10',
  },
  [`01-centralized-vs-decentralized/SearchRing :choices="['Flooding', 'DHT']"`]: {
    moves: [...each('Switch off machine %', 1, 4, 8, 11), 10_000],
    shows: 'lost the song: 1.',
    nearMiss: [...each('Switch off machine % song', 2, 7), 10_000],
  },
  '01-centralized-vs-decentralized/OverlayDetour': {
    moves: [
      'Hal, who dials Gus',
      'Ana, who dials Dev',
      'Fay, who dials Gus',
      'Dev, who dials Eli',
      'Cleo, who dials Hal',
      'Fay, who dials Dev',
      3000,
    ],
    shows: '291 ms',
    nearMiss: ['Everyone dials nearby', 3000],
  },

  '02-discovery/JoinByHand': {
    moves: ['Dial F', 'Dial boot', 3000, 'Dial A', 3000, 'Dial D', 3000],
    shows: '3 so far',
  },
  '02-discovery/BootnodeSwitch': {
    moves: ['Stop boot', 'Start boot', 'Start E', 'Start F', 10_000],
    shows: '2 separate networks',
    nearMiss: ['On disk', 'Stop boot', 'Start boot', 'Start E', 'Start F', 10_000],
  },
  '02-discovery/PoisonBooks': { moves: [10_000, 'Live', 30_000], shows: '6 of 6' },
  '02-discovery/ShuffleByHand': { moves: repeat(3, 'Everyone shuffles once', 4000), shows: 'A has aged out' },

  '03-gossip/FloodByHand': {
    moves: repeat(2, 'Everyone forwards once', 2000),
    shows: 'Useful copies: 15 Duplicates: 40',
  },
  '03-gossip/FanoutDial': { moves: [['fanout', 3]], shows: 'Just enough' },
  '03-gossip/StrategyRace': { moves: [['round', 14]], shows: 'All done' },
  '03-gossip/MeshRepair': {
    moves: ['Silence node 1', 6000, 'Heartbeat', 6000],
    shows: 'Rescued',
    ignores: /Heartbeat/,
  },
  '03-gossip/ForkByHand': {
    moves: [...each('Mine a block as %', 'Ana', 'Ben', 'Ana'), 10_000],
    shows: 'B4 is stale',
    nearMiss: [...each('Mine a block as %', 'Ana', 'Ben', 'Ben'), 10_000],
  },

  '04-partitions/ReadByHand': {
    moves: ['Ask Ana first', 3000, 'Answer now'],
    shows: 'Ben said $5',
    nearMiss: ['Answer now', 3000],
  },
  '04-partitions/SpendByHand': {
    moves: ['Pay Ben', 'Mine a block on Ben’s side', 3000, 'Repair the cable', 'Mine a block on Ana’s side', 6000],
    shows: 'Reorg! Ben',
  },
  '04-partitions/MergeByHand': {
    moves: ['Ana sells seat D', 'Repair the cable', 3000],
    shows: 'neither remembers',
    nearMiss: ['Ana sells seat B', 'Repair the cable', 3000],
  },
  '04-partitions/RepairByHand': { moves: [['repair 20 s', 1]], shows: '177 replica checks' },

  '05-eclipse/BucketsByHand': { moves: ['23.5.0.0/16', 3000, '61.9.0.0/16', 3000], shows: '24 addresses from 61.9' },
  '05-eclipse/PoisonByHand': {
    moves: [...repeat(2, 'Restart it', 3000), ...repeat(2, 'Dial in', 3000), 'Restart it', 3000],
    shows: 'Eclipsed.',
  },
  '05-eclipse/SybilByHand': {
    moves: ['On', ...each('host %', 2, 3, 4), 3000, 'host 5', 3000],
    shows: '50 slots for $25',
  },
  '05-eclipse/DefendByHand': {
    moves: ['12 peers', 'Ignore freshness', 'Test before evict'],
    shows: '0, against 21',
    nearMiss: ['Anchors'],
  },

  '06-libp2p/XorSkyline': {
    moves: [
      ['peer', 16],
      ['key', 15],
    ],
    shows: 'not one bit in common',
    nearMiss: [['key', 4]],
  },
  '06-libp2p/BucketExplorer': { moves: [['you', 5]], shows: '01001 keeps 6' },
  '06-libp2p/LookupByHand': {
    moves: ['00111: 7, d18', 3000, '11001: 25, d12', 3000, '10001: 17, d4', 3000],
    shows: 'Found on hop 3',
  },
  '06-libp2p/GrowingDht': { moves: ['20', ['peers', 16]], shows: '3.8 hops', nearMiss: [['peers', 16]] },
  '06-libp2p/RecordOutage': { moves: ['10110: 22, on', '10001: 17, on', 'Bob republishes'], shows: 'has moved in' },
  '06-libp2p/KeySiege': {
    moves: [
      ['Sybil 1', 9],
      ['Sybil 2', 10],
    ],
    shows: 'Gone.',
  },
  '06-libp2p/AddressDoors': {
    moves: ['WSS', 'Swap in Eve', 'Drop /p2p'],
    shows: 'connection to Eve',
    nearMiss: ['WSS', 'Drop /p2p'],
  },
  '06-libp2p/ConnectionBuilder': { moves: ['+ Noise', '+ yamux', 'Send the PIN', 3000], shows: 'Delivered.' },
  '06-libp2p/HandshakeRace': {
    moves: each('Lose the %', 'TCP packet of handshake 1', 'QUIC packet of handshake 3', 'TCP packet of handshake 1'),
    shows: 'sabotage',
  },
  '06-libp2p/WireCuts': {
    moves: [
      ['Cut 1', 31],
      ['Cut 3', 95],
    ],
    shows: 'loses 4 of 4',
    nearMiss: [['Cut 1', 31]],
  },
  '06-libp2p/StreamJam': {
    moves: [...each('Lose a % packet on QUIC', 'blocks', 'votes', 'DHT', 'chat', 'ping'), 10_000],
    shows: 'All clear',
  },

  '07-nat/NatPlayground lesson="mapping"': { moves: ['Alice sends to server', 6000], shows: 'reply gets in' },
  '07-nat/NatPlayground lesson="filtering"': { moves: ['Bob sends from 5000', 3000, 'full cone'], shows: 'Delivered.' },
  '07-nat/NatPlayground lesson="punching"': {
    moves: ['Bob sends to Alice', 3000, 'Alice sends to Bob', 3000],
    shows: 'passes for a reply',
  },
  '07-nat/NatPlayground lesson="symmetric"': { moves: ['Alice sends via relay', 6000], shows: 'relay’s expense' },
  '07-nat/PunchTiming': {
    moves: [['Round trip via the relay', 130]],
    shows: '40 ms of a 130 ms',
    nearMiss: [['Bob dials', 170]],
  },
  '07-nat/PortLottery': { moves: repeat(2, 'Send 100 random probes'), shows: 'Probe 153 got in' },

  '08-dos/LimiterByHand limit="overall"': { moves: [['you send 4/s', 60], 6000], shows: '60 requests/s' },
  '08-dos/LimiterByHand limit="perPeer"': { moves: ['Forge Ana’s address', 6000], shows: 'spend Ana’s tokens' },
  '08-dos/ReflectByHand': {
    moves: [...repeat(2, 'Query server 3, DNS'), 3000],
    shows: 'link overflowed',
    nearMiss: ['On', ...repeat(2, 'Query server 3, DNS'), 3000],
  },
  '08-dos/IdleTopics': { moves: each('Score %', 'v1', 'v2', 'v4'), shows: 'so you prune her' },
  '08-dos/ScoreByHand': {
    moves: [...[3, 4, 4].flatMap((rest) => ['Send garbage', ...repeat(rest, 'Behave')]), 'Send garbage'],
    shows: 'processed 12',
    nearMiss: [...repeat(4, 'Send garbage'), '50%'],
  },

  ...electiveSolutions,

  '16-production/TimingGame': {
    moves: ['100 kB', ['Publication time', 3200]],
    shows: '0.14 s to spare',
    nearMiss: [['Publication time', 3200]],
  },
  '16-production/SharedUplink': { moves: each('Drop peer %', 2, 6), shows: '5 of 6 in time' },
  '16-production/FastPeers': {
    moves: each('Move node % to a data center', 1, 3),
    shows: 'All in time. Now',
    nearMiss: each('Move node % to a data center', 1, 2, 3),
  },
  '16-production/DuplicateRace': {
    moves: [
      ['When Carol gets the block', 2300],
      ['When Bob gets the block', 2250],
    ],
    shows: 'download 1 MB',
  },
  '16-production/RetryStorm': { moves: ['Add a spike at 18 s', '5'], shows: 'drops the excess', nearMiss: ['5'] },

  '17-full-node/LastingFork': { moves: [...longCut, 5200], shows: 'still on a fork' },
  '17-full-node/LastingFork has-feelers': {
    moves: [...longCut, 5200],
    shows: 'even without the bootnode',
    nearMiss: ['Cut the cable', 'Repair the cable'],
  },
}
