<!-- Shows the finished protocol beside the built-in one. The slot has the next steps. -->
<script setup lang="ts">
import { isIncident, scenarios, type RunLink } from '@peerlab/engine'
import { computed, toRef } from 'vue'
import DebriefPanel from '../../../ui/dashboard/DebriefPanel.vue'
import type { Lab } from '../../../ui/labs/code/labs.ts'
import type { RunnableCode } from '../../../ui/labs/code/messages.ts'
import PictureView from '../../../ui/pictures/PictureView.vue'
import LiveCaption from '../picture/LiveCaption.vue'
import { postmortemOf } from '../picture/scene-of.ts'
import { usePicture, type Picture } from '../picture/use-picture.ts'
import PostmortemView from '../PostmortemView.vue'
import { runWith } from '../run-place.ts'
import { strings } from '../strings.ts'
import ResultBars from './ResultBars.vue'

const { lab, picture, code } = defineProps<{
  lab: Lab
  picture: Picture
  code: RunnableCode | undefined
  /** Leaves out the run's title, caption, and bars. */
  hidesNumbers?: boolean
}>()
defineEmits<{ debug: [link: RunLink] }>()

const { scene, problem } = picture
const run = computed(() => (picture.run.value?.scene === scene.value ? picture.run.value : undefined))
const builtInScene = computed(() =>
  scene.value && !scene.value.builtIn ? { ...scene.value, builtIn: true } : undefined,
)
const builtIn = usePicture(
  lab,
  builtInScene,
  toRef(() => code),
)
const postmortem = postmortemOf(lab)
const debriefed = scenarios.filter(isIncident).find(({ id }) => lab.assignsSeed && id === lab.scenario)
</script>

<template>
  <div class="lab-results">
    <div class="headline">
      <slot name="summary" />
      <h2>{{ (run && !problem && !hidesNumbers && run.scene.title?.(run)) || lab.title }}</h2>
      <p v-if="hidesNumbers && !problem" class="live-caption soft">{{ strings.results.hidden }}</p>
      <LiveCaption v-else-if="run || problem" :picture="picture" />
    </div>
    <DebriefPanel v-if="debriefed && code" :scenario="debriefed" :lab="lab.id" :prepare-code="() => runWith(code!)" />
    <PostmortemView v-else-if="postmortem" :postmortem="postmortem" is-solved />
    <PictureView
      v-else-if="run"
      :run="run"
      :style="{ '--scene-height': `${run.scene.minHeight ?? 0}px` }"
      :class="{ 'is-dimmed': problem }"
      @node="$emit('debug', { spec: run.spec, node: $event })"
    />
    <p v-else class="soft">{{ scene && code && !problem ? strings.run.running : '' }}</p>
    <div v-if="$slots['predictions']" class="predictions"><slot name="predictions" /></div>
    <div class="numbers">
      <ResultBars
        v-if="run && !problem && !hidesNumbers"
        :yours="run"
        :built-in="builtIn.problem.value ? undefined : builtIn.run.value"
      />
      <slot />
    </div>
  </div>
</template>

<style scoped>
.lab-results {
  --view-font: 16px;
  display: grid;
  min-height: 100%;
  gap: 14px 56px;
  grid-template: auto 1fr / minmax(0, 1.25fr) minmax(0, 1fr);
}
.headline {
  grid-column: 1 / -1;
}
@media (min-width: 901px) {
  .predictions {
    grid-area: 3 / 1 / 4 / -1;
  }
  /* The column beside the picture can outgrow the window, which mustn't stretch the picture out of view. */
  .picture-view {
    max-height: max(100vh - 220px, var(--scene-height));
  }
}
@media (min-width: 1200px) {
  .lab-results:has(.predictions) {
    column-gap: 24px;
    grid-template-columns: minmax(0, 1.5fr) minmax(0, 1.3fr) minmax(0, 1fr);
  }
  .headline {
    grid-column: 1 / 3;
  }
  .predictions {
    grid-area: 1 / 3 / 3;
  }
}
p {
  margin: 0;
}
h2 {
  margin: 6px 0;
  font-size: clamp(28px, 4.9vh, 44px);
  letter-spacing: -0.02em;
}
.live-caption {
  font-size: clamp(18px, 2.4vh, 21px);
}
.picture-view {
  min-height: 340px;
}
.is-dimmed {
  opacity: 0.3;
}
.numbers {
  display: flex;
  flex-direction: column;
  font-size: 15px;
}
@media (max-width: 900px) {
  .lab-results {
    grid-template: none / minmax(0, 1fr);
  }
  .picture-view {
    min-height: max(340px, var(--scene-height));
  }
}
</style>
