import type { SlotHistory } from '@peerlab/engine/scenarios'
import { forwardTo } from '../../slides/16-production/components/small-mesh.ts'
import { copiesByHome } from '../../slides/16-production/views/slot-run.ts'
import {
  compared,
  duplicatesAt,
  huge,
  large,
  largeWithIDontWant,
  missed,
  rounded,
  slot,
} from '../slides/16-production/runs.ts'
import { describeChapter } from '../support/chapter-numbers.ts'
import { percent, runOf } from '../support/deck-numbers.ts'

const hasFastPeer = (degree: number): string => percent(1 - 0.8 ** degree)

function servedByDataCenters(): number {
  const history = runOf(slot(large)).world.history!() as unknown as SlotHistory
  return copiesByHome(history).filter(([first]) => !history.validators[first!.from]!.isHome).length
}

describeChapter('16-production', [
  () => {
    const seconds = forwardTo([1, 2, 3, 4, 5, 6, 7, 8]).map(({ sent, arrived }) => ((arrived - sent) / 1000).toFixed(1))
    return `the first copy takes ${seconds[0]} seconds and the last one ${seconds.at(-1)}`
  },
  () => `${servedByDataCenters()} of the 80 homes`,
  () => `from ${missed(large)} to ${missed({ ...large, homeStakers: 0.9 })}`,
  () => `${hasFastPeer(8)} of the time, and a mesh of four only ${hasFastPeer(4)}`,
  () => `a degree of 4 misses ${missed({ ...large, degree: 4 })}`,
  () => `from ${rounded(large, 'traffic')} to ${rounded(largeWithIDontWant, 'traffic')} MB`,
  () => `${duplicatesAt(128)} and ${duplicatesAt(8192)} duplicates`,
  () => `loses ${missed(huge)} of its votes`,
  () => `upload speed leaves ${missed({ ...huge, homeUpload: 50 })}`,
  () => `download speed leaves ${missed({ ...huge, homeDownload: 100 })}`,
  ...Object.values(compared).map((value) => () => value),
])
