<!-- The space beside the code. It shows the picture, or the slot's dashboard, until a check fails. -->
<script setup lang="ts">
import { computed, nextTick, ref, useTemplateRef, watch } from 'vue'
import type { Failure } from '../failure/failure.ts'
import FailurePane from '../failure/FailurePane.vue'
import { strings } from '../failure/strings.ts'
import StatusMark from '../steps/StatusMark.vue'
import type { Drawer } from '../use-drawer.ts'
import PicturePane from './PicturePane.vue'
import type { Picture } from './use-picture.ts'

const { failure, picture, source } = defineProps<{
  picture: Picture
  failure: Failure | undefined
  isOutdated: boolean
  drawer: Drawer
  source: string
}>()

/** The dimmed picture already explains a compile error. */
const hasFailure = computed(
  () => failure !== undefined && !(picture.scene.value && failure.message === picture.problem.value),
)
const showsFailure = ref(false)
watch(
  () => failure,
  () => (showsFailure.value = hasFailure.value),
  { immediate: true },
)
// A dashboard replays its outage after each edit, which the old failure would cover.
watch(
  () => source,
  () => (showsFailure.value &&= picture.scene.value !== undefined),
  { flush: 'post' },
)

const pictureLabel = computed(() => {
  if (picture.scene.value === undefined) return strings.dashboard
  const run = picture.run.value
  return run !== undefined && run.spec.lab === undefined ? strings.examples : strings.picture
})

const root = useTemplateRef('root')
async function toggle(): Promise<void> {
  showsFailure.value = !showsFailure.value
  await nextTick()
  root.value?.querySelector<HTMLElement>('.toggle')?.focus()
}
</script>

<template>
  <div ref="root" class="output-pane">
    <FailurePane
      v-if="failure && showsFailure"
      v-bind="{ failure, isOutdated }"
      @debug="drawer.debug($event, failure.code)"
    >
      <button type="button" class="text-link toggle" @click="toggle">{{ pictureLabel }}</button>
    </FailurePane>
    <template v-else>
      <button v-if="hasFailure" type="button" class="quiet toggle" @click="toggle">
        <StatusMark :passed="false" /><b>{{ strings.back }}</b>
      </button>
      <PicturePane v-if="picture.scene.value" :picture="picture" @debug="drawer.debug" />
    </template>
    <slot :is-hidden="showsFailure" />
  </div>
</template>

<style scoped>
.output-pane {
  position: relative;
  display: flex;
  flex-direction: column;
}
.output-pane > .toggle {
  flex: none;
}
.output-pane > :is(.picture-pane, .failure-pane) {
  height: auto;
  flex: 1 0 auto;
}
.toggle {
  font-size: 14px;
}
</style>
