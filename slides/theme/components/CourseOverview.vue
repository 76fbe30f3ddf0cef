<!-- Lists each module's topic, opening question, and labs, with the student's progress if a local server provides it. -->
<script setup lang="ts">
import { useNav, useSlideContext } from '@slidev/client'
import { computed } from 'vue'
import { courseModules } from '../../modules.ts'
import { labRows, totalProgress } from './lab-rows.ts'
import { labsOf } from '../../../ui/labs/labs.ts'
import { firstSlideOf } from '../deck/plan.ts'
import { useProgress } from '../../../ui/labs/use-progress.ts'
import { isServed } from '../../../ui/room/served.ts'
import { strings } from '../strings.ts'

/** A production build includes the book and the practice site, so we can link to them. */
const isBuilt = import.meta.env.PROD

const { slides } = useNav()
const { $renderContext } = useSlideContext()
const progress = useProgress()

/** An exported PDF is shared with others, so it leaves out the progress of the person who exported it. */
const shownProgress = computed(() => ($renderContext.value === 'print' ? undefined : progress.value))

function firstAddress(module: string): string | number | undefined {
  const no = firstSlideOf(module, slides.value)
  // A PDF links to its pages by number.
  if (no === undefined || $renderContext.value === 'print') return no
  return `/${String(slides.value[no - 1]?.meta.slide?.frontmatter?.['routeAlias'] ?? no)}`
}

const rows = computed(() =>
  courseModules.map(({ id, title, question }, index) => ({
    id,
    number: Number.parseInt(id, 10) || index + 1,
    title,
    question,
    /** Undefined if the workshop plan skips this module. */
    slide: firstAddress(id),
    labs: labsOf(id),
    lines: labRows(labsOf(id)),
  })),
)
const amount = computed(() => strings.overview.amount(rows.value.length, rows.value.flatMap(({ labs }) => labs).length))

/** With more modules than this, each topic shares a line with its question so that the table fits on the slide. */
const maxTwoLineRows = 8

/** The slide has room for this many lines, so the table shrinks when authors add their own modules. */
const maxLines = 17
const zoom = computed(() => Math.min(1, maxLines / rows.value.flatMap(({ lines }) => lines).length))

const remark = computed(() => {
  if ($renderContext.value === 'print') return strings.overview.notTold
  if (!isServed) return strings.overview.practice
  return shownProgress.value?.isReadable === false ? strings.overview.unreadable : strings.overview.told
})
</script>

<template>
  <div class="course-overview">
    <div class="overview-line">
      <span>{{ amount }} {{ remark }}</span>
      <nav>
        <a v-if="isBuilt" href="./read/" target="_blank">{{ strings.overview.read }}</a>
        <RouterLink to="/playground" target="_blank">{{ strings.overview.playground }}</RouterLink>
        <RouterLink to="/glossary" target="_blank">{{ strings.overview.glossary }}</RouterLink>
        <RouterLink to="/systems" target="_blank">{{ strings.overview.systems }}</RouterLink>
        <a v-if="isBuilt && !isServed" href="./api/index.html" target="_blank">{{ strings.overview.reference }}</a>
      </nav>
    </div>
    <table class="overview-table" :class="{ 'is-long': rows.length > maxTwoLineRows }" :style="{ zoom }">
      <thead>
        <tr>
          <th colspan="2" scope="col">{{ strings.overview.modules }}</th>
          <th colspan="2" scope="col">{{ strings.overview.labs }}</th>
        </tr>
      </thead>
      <tbody v-for="row of rows" :key="row.id">
        <tr v-for="(labs, index) of row.lines" :key="index">
          <template v-if="index === 0">
            <td class="overview-number" :rowspan="row.lines.length">{{ row.number }}</td>
            <th class="overview-module" scope="rowgroup" :rowspan="row.lines.length">
              <span class="overview-title">{{ row.title }}</span>
              <Link v-if="row.slide !== undefined" class="overview-question" :to="row.slide">
                <span>{{ row.question }}</span>
              </Link>
              <span v-else class="overview-question is-left-out">{{ row.question }}</span>
            </th>
          </template>
          <td class="overview-lab">
            <template v-for="{ id, label } of labs" :key="id">
              <a v-if="isBuilt" :href="`./practice/index.html#${id}`" :title="id" target="_blank">{{ label }}</a>
              <span v-else :title="id">{{ label }}</span>
            </template>
          </td>
          <td>
            <LabMark v-if="labs.length > 0" :progress="totalProgress(labs.map(({ id }) => shownProgress?.labs[id]))" />
          </td>
        </tr>
      </tbody>
    </table>
  </div>
</template>

<style scoped>
.overview-line {
  display: flex;
  gap: 24px;
  align-items: baseline;
  justify-content: space-between;
  margin-bottom: 10px;
  color: var(--soft);
  font-size: 19px;
}

.overview-line nav {
  display: flex;
  flex: none;
  gap: 24px;
}

.overview-table {
  width: 100%;
  border-collapse: collapse;
  font-size: 18px;
  line-height: 1.3;
}

.overview-table tr {
  border: 0;
}

.overview-table :is(th, td) {
  padding: 0 36px 0 0;
  text-align: left;
  vertical-align: middle;
}

.overview-table tr > :last-child {
  width: 290px;
  padding-right: 0;
}

.overview-table thead th {
  padding-bottom: 6px;
  color: var(--soft);
  font-weight: 500;
}

/* Horizontal borders separate modules, but not the labs within a module. */
.overview-table tbody {
  border-top: 1px solid var(--hairline);
}

.overview-table tbody tr:only-child {
  height: 61px;
}

.overview-table tbody tr:not(:only-child) {
  height: 30px;
}

.overview-table .overview-number {
  width: 44px;
  padding-right: 0;
  font-family: var(--font-heading);
  font-size: 28px;
  font-weight: 700;
}

.is-long tbody tr:nth-child(n) {
  height: 27px;
}

.is-long .overview-title {
  display: inline-block;
  box-sizing: border-box;
  min-width: 256px;
  padding-right: 8px;
  color: inherit;
  font-size: 16px;
  font-weight: 600;
}

.is-long .overview-question {
  display: inline;
  font-size: 16px;
  font-weight: 400;
}

.overview-table.is-long td:not(.overview-number) {
  font-size: 16px;
}

.is-long :deep(.lab-bar) {
  width: 64px;
}

.is-long .overview-module {
  max-width: 780px;
  overflow-x: clip;
  text-overflow: ellipsis;
  white-space: nowrap;
}

.overview-table.is-long :is(th, td) {
  padding-right: 16px;
}

.overview-table.is-long tr > :last-child {
  width: auto;
  padding-right: 0;
}

.overview-table.is-long .overview-number {
  font-size: 19px;
}

.overview-module {
  font-weight: 400;
}

.overview-question,
.overview-title {
  display: block;
  width: fit-content;
}

.overview-question {
  font-size: 22px;
  font-weight: 600;
}

.overview-title,
.is-left-out {
  color: var(--soft);
}

.overview-question.is-left-out {
  font-weight: 500;
}

.overview-table .overview-lab {
  width: 1px; /* Fit the text, leaving the remaining width to the module column. */
  font-family: var(--font-mono);
  white-space: nowrap;
}

.overview-lab > * + * {
  margin-left: 6px;
}
</style>
