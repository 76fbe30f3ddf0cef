/** Places people along a lab's tasks. */
import type { LabTrack } from '../protocol/lab-board.ts'
import type { BoardTask } from './tasks.ts'

/** In a smaller audience, people could tell whose dot is whose. */
const minPeopleForDots = 8

/** Each core task has a stop, and the stretch tasks share the last one. */
export function listStops(tasks: readonly BoardTask[]): string[] {
  const core = tasks.filter(({ tier }) => tier !== 'stretch').map(({ id }) => id)
  return [...core, core.length < tasks.length ? 'stretch' : 'done']
}

/** Returns the index of the first stop that hasn't been passed. */
export function findStop(passed: readonly string[], stops: readonly string[]): number {
  return stops.findIndex((task, i) => i === stops.length - 1 || !passed.includes(task))
}

/** @param people the tasks that each person has passed */
export function buildTrack(people: readonly (readonly string[])[], stops: readonly string[]): LabTrack {
  const tasksPassed = people.flat().length
  if (people.length < minPeopleForDots) return { tasksPassed, stops }
  const positions = people.map((passed) => findStop(passed, stops)).sort((a, b) => a - b)
  // Nobody should see their dot alone in last place, so it stands with the next group.
  const drawn = positions.with(0, positions[1]!)
  return { tasksPassed, stops, dots: stops.map((_, stop) => drawn.filter((each) => each === stop).length) }
}
