import { workshops, type Workshop } from '../../../course/workshops.ts'
import { WrongUse } from '../../shared/failure.ts'
import { didYouMean } from '../../shared/suggest.ts'

/** The workshop that `--plan` names. It is of the whole course, so no module goes with it. */
export function askedWorkshop(id: string, module?: string): Workshop {
  const ids = workshops.map((each) => each.id)
  const found = workshops.find((each) => each.id === id.toLowerCase())
  if (found === undefined) {
    throw new WrongUse(
      `There is no plan "${id}".${didYouMean(id, ids)}`,
      `The plans are ${ids.join(', ')}. Without --plan all slides are shown.`,
    )
  }
  if (module === undefined) return found
  throw new WrongUse(
    `The plan ${found.id} is for the whole course, not for ${module} alone.`,
    `Use only one of them: npx peerlab start --plan ${found.id}`,
  )
}
