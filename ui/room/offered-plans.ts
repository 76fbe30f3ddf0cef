import { planInLink } from '../../course/decks/deck-link.ts'
import { offeredPlansTag } from '../../stage/protocol/presentation.ts'
import { isServed, presentationId } from './served.ts'

const tag = globalThis.document?.querySelector<HTMLMetaElement>(`meta[name="${offeredPlansTag}"]`)

/** The plans that a link can open. Empty for the audience, and on a server that was started with a module or a plan. */
export const offeredPlans: readonly string[] = tag?.content.split(' ') ?? []

/** Whether this window's links decide which slides are presented. */
export const canChooseSlides = !isServed || offeredPlans.length > 0

const requestedPlan = isServed ? presentationId : planInLink(globalThis.location?.hash ?? '')

/** The offered plan that this window shows, if any. */
export const chosenPlan = offeredPlans.find((plan) => plan === requestedPlan)
