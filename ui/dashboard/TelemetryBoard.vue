<!-- Draws one run's telemetry: the alert, the graphs, and the logs. It knows nothing about any particular incident. -->
<script setup lang="ts">
import type { Telemetry } from '@peerlab/engine/measures'
import { computed, ref, useTemplateRef, watch } from 'vue'
import { selectSeries } from '../../recording/telemetry/series.ts'
import AlertBanner from './AlertBanner.vue'
import { visibleSamples, zoomTo, type BoardView, type Timeline } from './board-view.ts'
import { assignColors, chooseLabels, maxPlainLines } from './line-colors.ts'
import LogPanel from './LogPanel.vue'
import { strings } from './strings.ts'
import TimeAxis from './TimeAxis.vue'
import TimePanel from './TimePanel.vue'
import './dashboard.css'

const { telemetry, baseline, now, endsNow, isSlide } = defineProps<{
  telemetry: Telemetry
  /** Another run of the same incident, which is shaded behind the graphs. */
  baseline?: Telemetry | undefined
  /** Shows only what has happened by this simulated time, in milliseconds. Default: the whole run. */
  now?: number | undefined
  /** Fits the axes to what has happened. By default, they cover the whole run, so they stay put while it plays. */
  endsNow?: boolean
  /** Fits the board into a slide, with large text and four panels per page. */
  isSlide?: boolean
}>()
const view = defineModel<BoardView>('view', { default: () => ({}) })
const change = (changed: BoardView): void => {
  view.value = { ...view.value, ...changed }
}

const panelsPerPage = 4
const maxLabels = { slide: 3, page: 5 }

const zoom = computed(() => view.value.zoom)
const timeline = computed((): Timeline => {
  const { stepMs, annotations, alert, downtimes = [] } = telemetry
  const until = now ?? telemetry.durationMs
  const timing = { stepMs, durationMs: endsNow ? until : telemetry.durationMs }
  const range = (zoom.value && zoomTo(timing, ...zoom.value)) ?? [0, timing.durationMs]
  const markers = [
    { time: alert?.firedAt ?? NaN, text: strings.alert.marker, isAlert: true },
    { time: alert?.resolvedAt ?? NaN, text: strings.alert.resolvedMarker },
    ...annotations,
  ]
    .filter(({ time }) => time >= range[0] && time <= Math.min(range[1], until))
    .sort((a, b) => a.time - b.time)
  return { ...timing, range, now: until, markers, downtimes }
})

const own = computed(() => telemetry.panels.filter(({ isCustom }) => isCustom))
const inherited = computed(() => telemetry.panels.filter(({ isCustom }) => !isCustom))
const showsInherited = ref(false)

const logsPage = computed(() => Math.ceil(telemetry.panels.length / panelsPerPage))
const page = computed(() => Math.min(view.value.page ?? 0, logsPage.value))
const enlargedPanel = computed(() => view.value.enlargedPanel)
const panels = computed(() => {
  const all = [...own.value, ...inherited.value]
  if (!isSlide) return own.value.length > 0 && !showsInherited.value ? own.value : all
  const onPage = all.slice(page.value * panelsPerPage, (page.value + 1) * panelsPerPage)
  const enlarged = onPage.filter(({ id }) => id === enlargedPanel.value)
  return enlarged.length > 0 ? enlarged : onPage
})

// This keeps the lines from being recomputed whenever the crosshair moves.
const node = computed(() => view.value.node)
const labeledNames = computed(() => {
  const graphs = panels.value.map((panel) =>
    selectSeries(panel, node.value).series.map(({ name, values }) => ({
      name,
      values: visibleSamples(timeline.value, values),
    })),
  )
  return chooseLabels(graphs, isSlide ? maxLabels.slide : maxLabels.page)
})
const actors = computed(() => {
  const byActor = telemetry.panels.flatMap((panel) => {
    const { series } = selectSeries(panel, node.value)
    return series.length > (panel.isCustom ? 1 : maxPlainLines) ? series : []
  })
  return new Set([...telemetry.nodes, ...byActor].map(({ name }) => name))
})
const colors = computed<Map<string, string>>((previous) => assignColors(labeledNames.value, actors.value, previous))

// A graph that the user has just added could be below the fold.
const list = useTemplateRef('list')
watch(
  panels,
  (next, previous) => {
    const added = next.findIndex(({ id }) => !previous.some((each) => each.id === id))
    if (!isSlide) list.value?.querySelectorAll('.time-panel')[added]?.scrollIntoView({ block: 'nearest' })
  },
  { flush: 'post' },
)
</script>

<template>
  <div class="telemetry-board" :class="{ 'is-slide': isSlide }">
    <div class="board-layout">
      <AlertBanner :telemetry="telemetry" :now="timeline.now" />
      <div class="board-toolbar board-card">
        <slot />
        <div v-if="isSlide" class="board-switch" role="group" :aria-label="strings.pages.label">
          <button
            v-for="number of logsPage + 1"
            :key="number"
            type="button"
            class="board-control"
            :aria-pressed="page === number - 1"
            @click="change({ page: number - 1, enlargedPanel: undefined })"
          >
            {{ number > logsPage ? strings.pages.logs : strings.pages.graphs(number) }}
          </button>
        </div>
      </div>
      <div v-if="panels.length > 0" class="board-graphs board-card">
        <div ref="list" class="board-panels">
          <TimeAxis v-bind="{ telemetry, timeline, view }" @change="change" />
          <TimePanel
            v-for="(panel, i) of panels"
            :key="panel.id"
            v-bind="{ panel, timeline, view, colors }"
            :labeled-names="labeledNames[i]!"
            :baseline="baseline?.panels.find(({ id }) => id === panel.id)"
            :label-height="isSlide ? 19 : 33"
            @change="change"
          >
            <slot v-if="panel.isCustom" name="source" :title="panel.title" />
          </TimePanel>
        </div>
        <footer v-if="!isSlide">
          <slot name="footer" />
          <button
            v-if="own.length > 0"
            type="button"
            class="inherited"
            :aria-expanded="showsInherited"
            @click="showsInherited = !showsInherited"
          >
            <b>{{ strings.inherited(showsInherited) }}</b> <span class="board-note">{{
              inherited.map(({ title }) => title).join(', ')
            }}</span>
          </button>
          <span v-else class="board-note">{{ strings.help(panels.length) }}</span>
        </footer>
      </div>
      <div v-if="!isSlide || page === logsPage" class="board-side">
        <slot name="action" />
        <LogPanel :logs="telemetry.logs" v-bind="{ timeline, view }" @change="change" />
      </div>
    </div>
  </div>
</template>
