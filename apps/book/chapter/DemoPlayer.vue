<!-- Adapts the player to a chapter, where playing a demo to its end reveals a prediction. -->
<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import '../../../course/modules/module-scenarios.ts'
import { viewsOf } from '../../../slides/views.ts'
import DemoBar from '../../../ui/demo/DemoBar.vue'
import DemoControl from '../../../ui/demo/DemoControl.vue'
import { initialSpec } from '../../../ui/demo/initial-spec.ts'
import RunPlayer from '../../../ui/demo/RunPlayer.vue'
import { useRuns } from '../../../ui/demo/use-runs.ts'
import { reveal } from '../progress/progress.ts'
import type { DemoProps } from './demo-props.ts'
import DemoView from './DemoView.vue'

const { demo, isNear } = defineProps<{
  demo: DemoProps
  /** A demo that's far from the viewport uses no CPU. */
  isNear: boolean
}>()

const isActive = computed(() => isNear)
const specs = demo.variants?.map(({ set }) => initialSpec(demo, set)) ?? [initialSpec(demo)]
const runs = useRuns(specs, isActive)
const { first, clock, isBusy } = runs
const parameterOf = (name: string) => first.scenario.value.parameters[name]!
/** An unlisted view needs props that an embed doesn't have. */
const embeddedView = viewsOf(demo.scenario).find(({ id, isUnlisted }) => id === demo.view && !isUnlisted)?.id

/** Some views seek on their own, which doesn't count as the reader running the demo. */
const isTouched = ref(false)
watch(
  () => !isBusy.value && clock.end.value > 0,
  (isReady) => {
    if (isReady && !isTouched.value && demo.at !== undefined) clock.seek(demo.at)
  },
  { flush: 'post' },
)

const finishedRuns = new Set<string>()
watch(
  () => isTouched.value && !isBusy.value && clock.end.value > 0 && clock.playhead.value >= clock.end.value,
  (isFinished) => {
    if (!isFinished || demo.resolves === undefined) return
    finishedRuns.add(first.recording.value?.data.fingerprint ?? '')
    if (finishedRuns.size >= (demo.minRuns ?? 1)) reveal(demo.resolves.id)
  },
)
</script>

<template>
  <RunPlayer
    :runs="runs"
    :labels="demo.variants?.map(({ label }) => label)"
    :headline="demo.headline"
    :costs="demo.costs"
    @click.capture="isTouched = true"
    @input.capture="isTouched = true"
    @keydown.enter.capture="isTouched = true"
  >
    <template #view="{ player }">
      <DemoView :player="player" :demo="demo">
        <template v-if="$slots['default']" #default><slot :player="player" /></template>
      </DemoView>
    </template>
    <div v-if="demo.controls?.length || $slots['controls']" class="controls">
      <DemoControl
        v-for="name of demo.controls"
        :key="name"
        :name="name"
        :parameter="parameterOf(name)"
        :value="first.spec.value.parameters?.[name] ?? parameterOf(name).default"
        @change="first.setParameter(name, $event)"
      />
      <slot name="controls" :player="first" />
    </div>
    <DemoBar v-if="!demo.noPlayback" :player="first" :view="embeddedView" is-compact can-embed @reset="runs.reset()" />
  </RunPlayer>
</template>

<style scoped>
.demo-player {
  --metric-font: 16px;
  --number-font: 30px;
}
.controls .demo-control {
  min-height: 44px;
  margin: 0;
  font-size: 17px;
  line-height: 20px;
}
.controls :deep(:is(.demo-slider, select)) {
  height: 44px;
}
.controls .demo-control:has(.demo-checkbox) {
  display: flex;
  flex-direction: row-reverse;
  justify-content: start;
}
.controls .demo-control:has(.demo-checkbox) :deep(label) {
  padding: 12px 0;
}
.controls :deep(.demo-checkbox) {
  flex: none;
}
</style>
