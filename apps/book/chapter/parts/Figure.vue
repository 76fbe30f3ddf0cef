<!-- Frames a figure. It can add a caption, buttons that step through the figure, and one that enlarges small text. -->
<script setup lang="ts">
import { useResizeObserver } from '@vueuse/core'
import { computed, ref, shallowRef } from 'vue'
import { enlarged } from '../../enlarged.ts'
import { smallFigures } from '../../fit-figures.ts'
import { isPrinting } from '../../printing.ts'
import { strings } from '../../strings.ts'
import { useInViewport } from '../../use-in-viewport.ts'
import { provideSlide } from '../../../../ui/page/host.ts'
import FigureBody from '../FigureBody.vue'
import type { LazyComponent } from '../lazy-component.ts'

const { steps = 1, uses = [] } = defineProps<{
  caption?: string
  /** The number of steps. The slot receives the current one as `step`, starting at 0. */
  steps?: number
  /** Lets the figure use the full width of the page. */
  wide?: boolean
  /** The components inside it. The chapter's compiler sets this. */
  uses?: readonly LazyComponent[]
}>()

const root = ref<HTMLElement>()
const chosenStep = ref(0)
const isLive = ref(false)
const step = computed(() => (isPrinting.value || !isLive.value ? steps - 1 : chosenStep.value))
provideSlide({ isActive: useInViewport(root), clicks: step })

const tooSmall = shallowRef<readonly SVGSVGElement[]>([])
const liveBody = shallowRef<HTMLElement>()
useResizeObserver(liveBody, () => (tooSmall.value = smallFigures(root.value!)))

/** The buttons are never `disabled`, because that would drop the keyboard's focus on the last step. */
function stepBy(count: number): void {
  if (isLive.value) chosenStep.value = Math.max(0, Math.min(steps - 1, chosenStep.value + count))
}

function onLive(): void {
  isLive.value = true
  liveBody.value = root.value!.firstElementChild as HTMLElement
}
</script>

<template>
  <figure ref="root" class="chapter-figure" :class="{ 'is-wide': wide }">
    <FigureBody :uses="uses" :aria-live="steps > 1 && isLive ? 'polite' : undefined" @live="onLive"
      ><slot :step="step"
    /></FigureBody>
    <div v-if="steps > 1" class="figure-buttons needs-script">
      <button type="button" class="button" :aria-disabled="step === 0 || !isLive" @click="stepBy(-1)">
        {{ strings.previousStep }}
      </button>
      <span class="unseen" aria-live="polite">{{ strings.step(step + 1, steps) }}</span>
      <span aria-hidden="true">{{ step + 1 }}/{{ steps }}</span>
      <button type="button" class="button is-main" :aria-disabled="step === steps - 1" @click="stepBy(1)">
        {{ strings.nextStep }}
      </button>
    </div>
    <div v-if="tooSmall.length > 0" class="figure-buttons">
      <button v-for="(figure, i) of tooSmall" :key="i" type="button" class="button" @click="enlarged = figure">
        {{ strings.enlarge }}{{ tooSmall.length > 1 ? ` ${i + 1}` : '' }}
      </button>
    </div>
    <figcaption v-if="caption">{{ caption }}</figcaption>
  </figure>
</template>
