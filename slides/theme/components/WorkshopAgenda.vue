<!-- The agenda. Its times add up the plan's slides, labs, and breaks, so a self-paced visitor gets only the topics. -->
<script setup lang="ts">
import { directionOf } from '../../../shared/text-direction.ts'
import { formatStart, timetable, type TimetableEntry } from '../../../course/decks/timetable.ts'
import { labLabel } from '../../../course/decks/workshops.ts'
import { courseModules } from '../../modules.ts'
import { shownSlides } from '../deck/select-slides.ts'
import { workshop } from '../../../ui/room/workshop.ts'
import { isSelfPaced } from '../../../ui/votes/own-guesses.ts'
import { strings } from '../strings.ts'
import FitContent from './FitContent.vue'
import WorkshopLogo from './WorkshopLogo.vue'

const entries = workshop === undefined ? [] : timetable(workshop, shownSlides)
const total = entries.reduce((sum, { minutes }) => sum + minutes, 0)
const rows = entries
  .filter(({ step }) => step !== undefined)
  .map((entry) => ({ ...describe(entry), time: formatStart(workshop!, entry.from), minutes: entry.minutes }))
const unlistedMinutes = total - rows.reduce((sum, { minutes }) => sum + minutes, 0)

const maxRowsPerColumn = 8
const columnCount = Math.min(3, Math.ceil(rows.length / maxRowsPerColumn))

function describe({ step, slides }: TimetableEntry): { kind: string; title: string; detail?: string | undefined } {
  if ('lab' in step!) return { kind: 'lab', title: labLabel(step) }
  if ('breakMinutes' in step!) return { kind: 'break', title: step.title ?? strings.agenda.pause }
  if ('slides' in step!) return { kind: 'talk', title: step.title }
  if (step!.title !== undefined) return { kind: 'talk', title: step!.title }
  const { title = step!.module, question } = courseModules.find(({ id }) => id === step!.module) ?? {}
  const isContinued = shownSlides.some(
    (each) => each.source.module === step!.module && each.round === step!.round && each.step! < slides[0]!.step!,
  )
  return { kind: 'talk', title, detail: isContinued ? strings.agenda.continued : question }
}
</script>

<template>
  <div v-if="workshop" class="workshop-agenda" :class="{ 'is-untimed': isSelfPaced }">
    <WorkshopLogo class="agenda-logo" />
    <p v-show="!isSelfPaced" class="agenda-length" data-subtitle>
      {{
        workshop.starts === undefined
          ? strings.agenda.length(total, unlistedMinutes)
          : strings.agenda.until(formatStart(workshop, total))
      }}
    </p>
    <div v-if="!isSelfPaced" class="agenda-bar" aria-hidden="true">
      <span v-for="(row, index) of rows" :key="index" :class="`is-${row.kind}`" :style="{ flexGrow: row.minutes }" />
    </div>
    <FitContent class="agenda-list">
      <ol :class="`has-${columnCount}-columns`" :style="{ '--rows': Math.ceil(rows.length / columnCount) }">
        <li v-for="(row, index) of rows" :key="index" :class="`is-${row.kind}`">
          <div v-if="isSelfPaced" class="agenda-number">{{ index + 1 }}</div>
          <template v-else>
            <time>{{ row.time }}</time>
            <i />
          </template>
          <div>
            <b :dir="directionOf(row.title)">{{ row.title }}</b>
            <span v-if="row.detail && columnCount < 3">{{ row.detail }}</span>
          </div>
          <small v-if="!isSelfPaced">{{ strings.agenda.shortMinutes(row.minutes) }}</small>
        </li>
      </ol>
    </FitContent>
  </div>
</template>

<style scoped>
.workshop-agenda {
  display: flex;
  height: 548px;
  flex-direction: column;
}

.agenda-logo {
  position: absolute;
  top: 44px;
  right: 48px;
}

.workshop-agenda .agenda-length {
  margin: 0;
  color: var(--soft);
  font-size: 24px;
}

.is-talk {
  --fill: var(--ink);
}

.is-lab {
  --fill: var(--tone-good);
}

.is-break {
  --fill: var(--hairline);
  color: var(--soft);
}

.agenda-bar {
  display: flex;
  flex: 0 0 18px;
  gap: 4px;
  margin: 18px 0 22px;
}

.agenda-bar span,
li i {
  min-width: 4px;
  border-radius: 4px;
  background: var(--fill);
}

.agenda-list {
  flex: 1;
}

.agenda-list ol {
  display: grid;
  grid-auto-columns: minmax(0, 1fr);
  grid-auto-flow: column;
  grid-template-rows: repeat(var(--rows), auto);
  column-gap: 44px;
  list-style: none;
}

.agenda-list li {
  display: grid;
  grid-template-columns: 3em 14px minmax(0, 1fr) auto;
  align-items: baseline;
  gap: 0.6em;
  margin: 0;
  padding: 0.42em 0;
  line-height: 1.2;
}

.is-untimed li {
  grid-template-columns: 1.2em minmax(0, 1fr);
  padding: 0.8em 0;
  font-size: 36px;
}

.agenda-number {
  color: var(--soft);
}

li time,
.agenda-number {
  font-variant-numeric: tabular-nums;
  text-align: right;
  white-space: nowrap;
}

li i {
  height: 14px;
}

li b {
  font-family: var(--font-heading);
}

.is-break b {
  font-weight: 500;
}

li span,
li small {
  color: var(--soft);
  font-size: max(18px, 0.8em);
}

.has-1-columns {
  font-size: 28px;
}

.has-1-columns span {
  margin-left: 0.7em;
}

.has-2-columns {
  font-size: 22px;
}

/* Without second lines, there's room for larger text. */
.has-2-columns:not(:has(span)) {
  font-size: 30px;
}

.has-2-columns span {
  display: block;
}

.has-3-columns {
  font-size: 19px;
}
</style>
