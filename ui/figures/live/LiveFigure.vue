<!--
  Frames a figure that the reader drives: a goal, the picture, a status line, and controls. The default slot draws an
  SVG whose `viewBox` is `width` wide. A prerendered page can't know the screen's size, so it has both layouts.
  A slide shows only the picture, because a tap in one window wouldn't reach the others. See `useLive` for its steps.
-->
<script setup lang="ts">
import { useMediaQuery, useMounted } from '@vueuse/core'
import { computed } from 'vue'
import { useSlide } from '../../page/host.ts'
import { vOneTabStop } from '../../page/one-tab-stop.ts'

interface Layout {
  readonly width: number
  readonly isNarrow: boolean
}

defineProps<{
  /** What the reader should try. */
  goal: string
  isDone?: boolean
  /** Tells screen readers what the picture shows only through shape, position, or color. */
  description?: string
  /** Says what just happened. For markup, use the slot of the same name. */
  status?: string
  /** Listening for `reset` adds a "Start over" button. */
  onReset?: () => void
}>()

const isOnSlide = useSlide().renderContext.value !== 'page'
const wide: Layout = { width: 740, isNarrow: false }
const narrow: Layout = { width: 350, isNarrow: true }
const isMounted = useMounted()
const isPhone = useMediaQuery('(max-width: 640px)')
const layouts = computed(() => {
  if (!isMounted.value) return [wide, narrow]
  return [isPhone.value ? narrow : wide]
})
</script>

<template>
  <div v-if="isOnSlide" class="live-slide" role="img" :aria-label="status ?? goal">
    <div inert><slot v-bind="wide" /></div>
  </div>
  <div v-else class="live-figure" :class="{ 'is-still': layouts.length > 1 }" role="group" :aria-label="goal">
    <div class="live-goal">
      <span
        class="live-check"
        :class="{ 'is-done': isDone }"
        role="img"
        :aria-label="isDone ? 'Goal reached' : 'Goal'"
      />
      <b>{{ goal }}</b>
      <span class="unseen" aria-live="polite">{{ isDone ? 'Goal reached' : '' }}</span>
      <button v-if="onReset" type="button" @click="onReset()">Start over</button>
    </div>
    <p v-if="description" class="unseen">{{ description }}</p>
    <div
      v-for="layout of layouts"
      :key="layout.width"
      v-one-tab-stop
      class="live-picture"
      :class="{ 'is-narrow': layout.isNarrow }"
    >
      <slot v-bind="layout" />
    </div>
    <div v-if="$slots['controls']" class="live-controls"><slot name="controls" /></div>
    <div v-if="status !== undefined || $slots['status']" class="live-status" role="status">
      <slot name="status">{{ status }}</slot>
    </div>
  </div>
</template>

<style>
.live-slide {
  /* This comes to 24px in a picture that is 400 units high. */
  --figure-font: 19.6px;
}
/* A slide's picture is inert, so it leaves out anything that only invites a tap. */
.live-slide .live-button {
  display: none;
}
.live-slide > div > svg {
  width: 100%;
  max-height: var(--figure-height, 490px);
}
.live-figure {
  position: relative;
  border: 1px solid var(--hairline);
  border-radius: 14px;
  background: var(--panel);
  font-size: 16px;
  line-height: 22px;
  text-align: left;
}
.live-goal {
  display: flex;
  min-height: 52px;
  align-items: center;
  padding: 4px 14px;
  border-bottom: 1px solid var(--hairline);
  gap: 10px;
}
.live-goal button {
  min-height: 44px;
  flex: none;
  padding: 0;
  border: 0;
  margin-left: auto;
  background: none;
  color: var(--soft);
  cursor: pointer;
  font: inherit;
  text-decoration: underline;
}
.live-check {
  display: grid;
  width: 20px;
  height: 20px;
  flex: none;
  border: 2px solid var(--idle);
  border-radius: 50%;
  place-content: center;
}
.live-check.is-done {
  border-color: var(--tone-second);
  background: var(--tone-second);
}
.live-check.is-done::after {
  width: 5px;
  height: 10px;
  border: solid var(--panel);
  border-width: 0 2px 2px 0;
  content: '';
  transform: translateY(-1px) rotate(45deg);
}
.live-picture {
  max-width: 740px;
  padding: 8px 0;
  margin: 0 auto;
  user-select: none;

  --paper: var(--panel);
  --figure-font: 16px;
}
/* The hint sits on top of the frame, where it covers neither the goal nor the picture. */
.live-picture:has([role='button'][tabindex='-1']):has([role='button']:focus-visible)::after {
  position: absolute;
  bottom: calc(100% - 4px);
  left: 14px;
  padding: 0 8px;
  border-radius: 6px;
  background: var(--ink);
  color: var(--panel);
  content: 'Arrow keys move, Enter presses';
}
.live-picture.is-narrow {
  max-width: 440px;
}
.live-picture > svg {
  display: block;
  width: 100%;
  height: auto;
  margin: 0;
}
.live-controls {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  justify-content: center;
  padding: 0 14px 12px;
  gap: 8px 16px;
}
.live-controls .figure-slider {
  flex: 1 1 300px;
}
.live-status {
  box-sizing: content-box;
  min-height: 2lh;
  align-content: center;
  padding: 8px 14px;
  border-top: 1px solid var(--hairline);
}
@media (width > 640px) {
  .live-controls .figure-slider > span {
    text-align: right;
  }
  .live-figure .live-controls .figure-slider > b {
    text-align: left;
  }
  .is-still > .live-picture.is-narrow {
    display: none;
  }
}
@media (width <= 640px) {
  .is-still > .live-picture:not(.is-narrow) {
    display: none;
  }
  .live-status {
    min-height: 3lh;
  }
}
@media print, (scripting: none) {
  .live-goal,
  .live-controls {
    display: none;
  }
}
</style>
