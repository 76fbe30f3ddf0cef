<!-- The lab's picture, with its caption and what the last edit changed. -->
<script setup lang="ts">
import { findScenario, type RunLink } from '@peerlab/engine'
import { computed, useTemplateRef } from 'vue'
import DemoControl from '../../../ui/demo/DemoControl.vue'
import LabIcon from '../../../ui/labs/LabIcon.vue'
import PictureTable from '../../../ui/pictures/PictureTable.vue'
import PictureView from '../../../ui/pictures/PictureView.vue'
import PopupMenu from '../PopupMenu.vue'
import LiveCaption from './LiveCaption.vue'
import { strings } from './strings.ts'
import type { Picture } from './use-picture.ts'

const { picture } = defineProps<{ picture: Picture }>()
const emit = defineEmits<{ debug: [link: RunLink] }>()

const defaultMinHeight = 260

const { run, before, problem, overrides } = picture
const view = useTemplateRef('view')

const subject = computed(() => {
  if (run.value === undefined) return ''
  if (run.value.spec.lab !== undefined) return strings.running(run.value.recording.data.size)
  return run.value.replies.length === 0 ? strings.builtIn : strings.yourCode
})
const rows = computed(() => [
  ...(before.value ? [{ label: strings.before, run: before.value }] : []),
  { label: strings.now, run: run.value! },
])

function debug(node?: number): void {
  const { spec, recording } = run.value!
  const { to, arrival } = recording.data.packets
  const [firstArrival] = arrival.filter((_, i) => to[i] === node).sort()
  if (spec.lab !== undefined) emit('debug', { spec, node, playhead: firstArrival })
}
</script>

<template>
  <div class="picture-pane" :class="{ 'is-dimmed': problem }">
    <div class="tools">
      <span class="soft subject">{{ subject }}</span>
      <template v-if="run">
        <button
          v-if="typeof run.scene.view !== 'object' && run.time > 0"
          type="button"
          class="quiet"
          @click="view?.togglePlay()"
        >
          <LabIcon :name="view?.isPlaying ? 'pause' : 'play'" />
          <span>{{ view?.isPlaying ? strings.pause : strings.replay }}</span>
        </button>
        <button v-if="run.spec.lab" type="button" class="quiet" @click="debug()">{{ strings.debug }}</button>
        <PopupMenu v-if="run.scene.controls?.length">
          <template #label>
            <span>{{ overrides ? strings.customSettings : (run.scene.settings ?? strings.settings) }}</span>
            <LabIcon name="down" />
          </template>
          <template #default="{ close }">
            <DemoControl
              v-for="name of run.scene.controls"
              :key="name"
              :name="name"
              :parameter="findScenario(run.spec.scenario).parameters[name]!"
              :value="overrides?.[name] ?? run.parameter(name)"
              @change="overrides = { ...overrides, [name]: $event }"
            />
            <button v-if="overrides" type="button" class="button" @click="((overrides = undefined), close())">
              {{ strings.resetSettings }}
            </button>
          </template>
        </PopupMenu>
      </template>
    </div>
    <LiveCaption :picture="picture" />
    <template v-if="run">
      <PictureView
        ref="view"
        :run="run"
        :style="{ minHeight: `${run.scene.minHeight ?? defaultMinHeight}px` }"
        @node="debug"
      />
      <div v-if="run.scene.columns.length > 0 && subject !== strings.builtIn" class="numbers">
        <PictureTable :rows="rows" />
      </div>
    </template>
  </div>
</template>

<style scoped>
.picture-pane {
  --view-font: 16px;
  display: flex;
  height: 100%;
  flex-direction: column;
  font-size: 15px;
}
.tools {
  position: relative;
  display: flex;
  min-height: 28px;
  flex: none;
  flex-wrap: wrap;
  align-items: center;
  gap: 0 18px;
}
.subject {
  margin-right: auto;
}
.demo-control {
  font-size: 16px;
}
/* The caption and the table reserve their full height, so that the picture stays still while the student types. */
.live-caption {
  min-height: 2.6em;
  flex: none;
  margin: 4px 0 0;
  font-size: clamp(16px, 2.2vh, 22px);
  line-height: 1.3;
  overflow-wrap: anywhere;
}
.numbers {
  display: grid;
  min-height: 8.1em;
  flex: none;
  align-items: end;
}
.picture-view {
  flex: 1;
}
.is-dimmed :is(.picture-view, .numbers) {
  transition: 0.2s;
  transition-property: opacity, filter;
}
.is-dimmed .picture-view {
  opacity: 0.3;
}
/* Text has to keep its contrast. */
.is-dimmed .numbers {
  filter: grayscale(1);
}
@media (max-height: 950px) {
  .picture-pane {
    font-size: 14px;
  }
  .tools {
    column-gap: 12px;
  }
  .live-caption {
    margin: 0;
  }
  .numbers {
    min-height: 5em;
    align-items: start;
    line-height: 1.1;
  }
  .numbers :deep(:is(th, td)) {
    padding: 2px 8px;
  }
  .numbers :deep(b) {
    font-size: 17px;
  }
}
@media (max-width: 600px) {
  .subject {
    width: 100%;
  }
}
</style>
