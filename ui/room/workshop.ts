import { offeredPlanElementId, workshopElementId, type Workshop } from '../../course/decks/workshops.ts'
import { isolatedModule } from './linked-module.ts'
import { chosenPlan } from './offered-plans.ts'
import { isServed } from './served.ts'

const elementId = isServed || chosenPlan === undefined ? workshopElementId : offeredPlanElementId(chosenPlan)
const json = globalThis.document?.getElementById(elementId)?.textContent

/** The plan that the CLI added to this page, or undefined if the page shows one module or the whole course. */
export const workshop = json && isolatedModule === undefined ? (JSON.parse(json) as Workshop) : undefined
