/** The part of a session's report that shows where people were stuck the longest. */
import { histogram } from '../../../shared/histogram.ts'
import { html, type Markup } from '../../../shared/html.ts'
import { isStuck, minuteMs } from '../../../stage/board/effort.ts'
import { groupKey, labelFailure } from '../../../stage/board/rule-cards.ts'
import { effortTable, requirementsTable } from '../../../stage/board/tables.ts'
import { describeTasks, type BoardTask } from '../../../stage/board/tasks.ts'
import type { Store } from '../../../stage/session/store.ts'

export interface StuckRule {
  readonly label: string
  readonly rule: string | undefined
  readonly tasks: string
  /** How long each person was stuck. */
  readonly minutes: readonly number[]
  /** How many of them went on to pass the task. */
  readonly recovered: number
}

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0)

/** The rule that cost the audience the most time comes first. */
export function readStuckRules(store: Store, lab: string, tasks: readonly BoardTask[]): StuckRule[] {
  const setbacks = [...effortTable(store, lab)].flatMap(([key, { earlier, current, everPassed }]) => {
    const stuck = [...earlier, ...(current ? [current] : [])].filter(isStuck)
    return stuck.map((setback) => ({ ...setback, key, hasPassed: setback.isOver && everPassed.includes(setback.task) }))
  })
  const rules = Array.from(Map.groupBy(setbacks, groupKey), ([id, group]): StuckRule => {
    const people = [...Map.groupBy(group, ({ key }) => key).values()]
    const taskIds = group.map(({ task }) => task)
    return {
      label: labelFailure(group[0]!, tasks, requirementsTable(store, lab).get(id)),
      rule: group[0]!.rule,
      tasks: describeTasks(taskIds, tasks),
      minutes: people.map((own) => sum(own.map(({ durationMs }) => durationMs)) / minuteMs),
      recovered: people.filter((own) => own.every(({ hasPassed }) => hasPassed)).length,
    }
  })
  return rules.sort((a, b) => sum(b.minutes) - sum(a.minutes))
}

export function stuckSection(lab: string, rules: readonly StuckRule[]): Markup {
  return html`<h3>Where people were stuck the longest in ${lab}</h3>
    <p class="soft">Times are in minutes. People who break the same rule may have different bugs.</p>
    <div class="panel wide">
      <table>
        <tr>
          <th>rule</th>
          <th>task</th>
          <th class="number">people</th>
          <th class="number">total time</th>
          <th class="number">median</th>
          <th class="number">longest</th>
          <th class="number">passed later</th>
        </tr>
        ${rules.map(ruleRow)}
      </table>
    </div>`
}

function ruleRow({ label, rule = '', tasks, minutes, recovered }: StuckRule): Markup {
  const numbers = [minutes.length, sum(minutes), histogram(minutes).median ?? 0, Math.max(...minutes), recovered]
  return html`<tr>
    <td>${label} <span class="soft">${rule}</span></td>
    <td>${tasks}</td>
    ${numbers.map((value) => html`<td class="number">${Math.round(value)}</td>`)}
  </tr>`
}
