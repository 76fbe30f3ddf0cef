import type { BeatValues } from '@peerlab/ui/player'

export const lookupValues: BeatValues = {
  /** The time that the lookup has taken. Before it starts, it's the round-trip time straight to its target. */
  wait({ recording, time }) {
    const final = (name: string): number => recording.measureAt(name, recording.data.end) ?? NaN
    return time === 0 ? final('time') / final('stretch') : Math.min(time, final('time'))
  },
}
