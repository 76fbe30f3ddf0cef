<!-- Draws a run. A view that needs more width than the page has is scaled down, and the reader can enlarge it. -->
<script setup lang="ts">
import { computed, ref, shallowRef, watch } from 'vue'
import DemoWhy from '../../../ui/demo/DemoWhy.vue'
import { strings } from '../../../ui/player/strings.ts'
import { useEscape } from '../../../ui/page/use-escape.ts'
import { useLongPress } from '../../../ui/page/use-long-press.ts'
import type { Player } from '../../../ui/player/use-player.ts'
import { useSize } from '../../../ui/page/use-size.ts'
import { viewsOf } from '../../../slides/views.ts'
import type { DemoProps } from './demo-props.ts'

const { player, demo } = defineProps<{ player: Player; demo: DemoProps }>()

/** Views use 18px text, which is still 16px when this width is scaled to a phone. */
const phoneViewWidth = 400
/** The width of each view in a comparison on a slide, which all views support. */
const comparedViewWidth = 572
const minReadableScale = 0.75

const views = viewsOf(demo.scenario)
const view = views.find(({ id }) => id === demo.view) ?? views[0]!
const leastWidth = Math.min(view.leastWidth ?? phoneViewWidth, demo.variants ? comparedViewWidth : Infinity)

const frame = ref<HTMLElement>()
const size = useSize(frame)
const scale = computed(() => Math.min(1, size.value.width / leastWidth) || 1)
const isEnlarged = ref(false)
const enlargeButton = ref<HTMLElement>()
/** Ignores the enlarged size, so that the button that has the focus stays in the page. */
const isTooSmall = ref(false)
watch(scale, () => (isTooSmall.value = isEnlarged.value || scale.value < minReadableScale), { immediate: true })

function shrink(): void {
  isEnlarged.value = false
  enlargeButton.value?.focus({ preventScroll: true })
}
useEscape(frame, shrink, isEnlarged)

/** The enlarged view covers the page, so it closes when the focus moves on. */
function onFocusOut({ currentTarget, relatedTarget }: FocusEvent): void {
  if (relatedTarget instanceof Node && !(currentTarget as Node).contains(relatedTarget)) isEnlarged.value = false
}

const longPress = useLongPress()
const why = shallowRef<{ readonly node: number; readonly byKeyboard: boolean }>()
</script>

<template>
  <div v-if="$slots['default']"><slot /></div>
  <div v-else class="view-box" :class="{ 'is-enlarged': isEnlarged }" @focusout="onFocusOut">
    <div ref="frame" class="view-frame" :class="{ 'keeps-shape': view.leastWidth }" :style="{ '--scale': scale }">
      <div class="scaled" v-bind="longPress">
        <component
          :is="view.component"
          v-bind="demo.viewProps"
          :player="player"
          :active="player.isActive.value"
          @why="(node: number, byKeyboard: boolean) => (why = { node, byKeyboard })"
        />
      </div>
      <DemoWhy
        v-if="why"
        :key="`${why.node}`"
        :player="player"
        :about="why.node"
        :by-keyboard="why.byKeyboard"
        @close="why = undefined"
      />
    </div>
    <div v-if="isTooSmall" class="enlarge">
      <button ref="enlargeButton" type="button" class="button" @click="isEnlarged = !isEnlarged">
        {{ isEnlarged ? strings.close : strings.enlarge }}
      </button>
      <button v-if="isEnlarged" type="button" class="button" @click="player.togglePlay()">
        {{ player.isPlaying.value ? strings.pause : strings.play }}
      </button>
    </div>
  </div>
</template>

<style scoped>
.view-frame {
  position: relative;
  overflow: hidden;
  height: var(--view-height);
  touch-action: manipulation;
}
.keeps-shape {
  height: calc(var(--wide-height) * var(--scale));
}
.scaled {
  position: absolute;
  display: grid;
  width: calc(100% / var(--scale));
  height: calc(100% / var(--scale));
  font-size: 20px;
  grid-template: minmax(0, 1fr) / minmax(0, 1fr);
  transform: scale(var(--scale));
  transform-origin: 0 0;
}
.view-frame > .demo-why {
  bottom: 0;
  font-size: 16px;
}
.enlarge {
  display: flex;
  margin-top: 6px;
  font-size: 16px;
  gap: 8px;
}
.is-enlarged {
  position: fixed;
  z-index: 10;
  top: 0;
  left: 0;
  display: grid;
  width: 100vw;
  height: 100dvh;
  padding: 6px;
  background: var(--paper);
  grid-template-rows: minmax(0, 1fr) auto;
}
.is-enlarged .view-frame {
  height: auto;
}
@media (orientation: portrait) {
  .is-enlarged {
    width: 100dvh;
    height: 100vw;
    transform: translateX(100vw) rotate(90deg);
    transform-origin: 0 0;
  }
}
</style>
