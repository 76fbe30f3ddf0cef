/** Common misconceptions about this module's topics, and the slides and passages that correct them. */
import type { Claim } from '../course-module.ts'

export const claims: readonly Claim[] = [
  {
    claim: 'A tracker stores files or knows which peer has which piece.',
    verdict: 'wrong',
    instead: 'A tracker only returns peer addresses. Peers announce their pieces directly to each other.',
    sources: ['bep-3'],
    slide: 'tracker',
    says: 'stores neither the file nor piece availability',
    passage: 'gets addresses from a server called a tracker',
  },
  {
    claim: 'Rarest first always keeps a swarm alive.',
    verdict: 'only under a condition',
    instead:
      'Only if the seed uploads pieces faster than peers arrive, or if peers keep seeding briefly after they finish.',
    sources: ['hajek-2010', 'zhu-2011'],
    slide: 'missing-piece',
    says: "Rarest first doesn't prevent this",
    passage: 'even rarest first can’t prevent this',
  },
  {
    claim: 'BitTorrent stops free riders.',
    verdict: 'only under a condition',
    instead: 'Tit-for-tat slows them down, unless they use the large view exploit and connect to every peer.',
    sources: ['sirivianos-2007'],
    slide: 'large-view-exploit',
    says: 'With a large view, free riders finish in 81 s',
    passage: 'This is the large view exploit',
  },
  {
    claim: 'Preferring nearby peers speeds up downloads and saves the ISP money.',
    verdict: 'only under a condition',
    instead: 'It can save the ISP money, but measurements suggest that users and ISPs are unlikely to both benefit.',
    sources: ['piatek-2009'],
    slide: 'background-uploads',
    says: 'a gain for both sides is unlikely',
    passage: 'Users are unlikely to gain from it',
  },
]
