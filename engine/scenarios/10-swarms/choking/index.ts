import { defineScenario } from '../../../framework/define-scenario.ts'
import { swarmMessages } from '../../shared/swarm-parts.ts'
import { parameters } from './parameters.ts'
import { chokingWorld } from './world.ts'

/**
 * Tests BitTorrent's choking algorithm against free riders. The `askAll` parameter implements Sirivianos et al.,
 * "Free-riding in BitTorrent networks with the large view exploit", IPTPS 2007.
 */
export const choking = defineScenario({
  id: 'choking',
  title: 'Choking',
  summary: 'Peers reciprocate uploads. How much longer do free riders wait, and what if they connect to every peer?',
  parameters,
  substituteParameters: { way: 'barter', size: 10, pieces: 24, seedUpload: 64, slots: 3 },
  states: [
    { id: 'giver', label: 'contributor', tone: 'good' },
    { id: 'rider', label: 'free rider', tone: 'bad' },
    { id: 'complete', label: 'complete', tone: 'special' },
    { id: 'tracker', label: 'tracker', tone: 'second' },
    { id: 'left', label: 'finished and left', tone: 'idle' },
    { id: 'down', label: 'offline', tone: 'dead' },
  ],
  measures: [
    { name: 'givers', unit: 'share', of: 'pieces', label: 'file received by contributors' },
    { name: 'riders', unit: 'share', of: 'pieces', label: 'file received by free riders' },
    { name: 'giversTime', unit: 'ms', label: 'mean download, contributors' },
    { name: 'ridersTime', unit: 'ms', label: 'mean download, free riders' },
    { name: 'complete', unit: 'nodes', label: 'peers that have the file' },
    { name: 'wasted', unit: 'packets', label: 'duplicate pieces' },
    { name: 'messages', unit: 'messages', label: 'messages' },
  ],
  presentation: {
    controls: ['freeRiders', 'askAll', 'choker'],
    messages: [
      ...swarmMessages.filter(({ type }) => type !== 'keep-alive'),
      { type: 'announce', label: 'announce: request peers', tone: 'idle' },
      { type: 'peers', label: 'peers: the tracker’s response', tone: 'idle' },
      { type: 'close', label: 'close: disconnect', tone: 'idle' },
    ],
    marks: [
      { report: 'duplicate', label: 'duplicate', tone: 'bad' },
      { report: 'malformed', label: 'malformed', tone: 'bad' },
    ],
  },
  create(context) {
    if (context.substitute !== undefined && context.parameters.way !== 'barter')
      throw new RangeError(`Lab code requires way=barter, but got way=${context.parameters.way}.`)
    return chokingWorld(context)
  },
})
