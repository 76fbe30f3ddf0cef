<!--
  Renders a run in the network view or a scenario-specific view. If there are several, buttons switch between them.
-->
<script setup lang="ts">
import { computed, inject, ref, useTemplateRef, watch } from 'vue'
import { strings } from '../player/strings.ts'
import { useEscape } from '../page/use-escape.ts'
import { useLongPress } from '../page/use-long-press.ts'
import type { Player } from '../player/use-player.ts'
import { nodeTagsKey } from '../views/network/node-tags-key.ts'
import { chooseView, useViews } from './use-views.ts'

const props = defineProps<{
  player: Player
  active: boolean
  /** The ID of the view to show. Defaults to the scenario's first view. */
  view?: string | undefined
  /** Extra props for that view. */
  viewProps?: object
}>()
const emit = defineEmits<{ why: [node: number, byKeyboard: boolean]; view: [id: string] }>()

const allViews = useViews(
  () => props.player.spec.value,
  () => props.view,
)
const tags = inject(nodeTagsKey, undefined)
/** An invited audience has to find its tags, so this window can't switch to a view without them. */
const views = computed(() => allViews.value?.filter(({ showsTags }) => showsTags || tags?.value === undefined))
const selectedId = ref(props.view)
/** A slide can switch views on a click step, which lets the presenter reveal hidden information. */
watch(
  () => props.view,
  (view) => (selectedId.value = view),
)
const longPress = useLongPress()
/** On a screen that's too narrow for the view, the user can rotate it to fill the screen. */
const isEnlarged = ref(false)
useEscape(useTemplateRef('picture'), () => (isEnlarged.value = false), isEnlarged)
const currentView = computed(() => chooseView(views.value, selectedId.value))
watch(currentView, ({ id }) => emit('view', id))
</script>

<template>
  <div
    ref="picture"
    class="demo-picture"
    :class="{ 'needs-width': currentView.leastWidth, 'is-enlarged': isEnlarged }"
    :data-view="currentView.id"
    :style="{ '--least-width': `${currentView.leastWidth ?? 0}px` }"
    v-bind="longPress"
  >
    <component
      :is="currentView.component"
      v-if="views"
      v-bind="selectedId === view ? viewProps : {}"
      :player="player"
      :active="active"
      @why="(node: number, byKeyboard: boolean) => $emit('why', node, byKeyboard)"
    />
    <div v-if="views && views.length > 1" class="views" role="group" :aria-label="strings.views.label">
      <button
        v-for="{ id, label } of views"
        :key="id"
        type="button"
        :aria-pressed="id === currentView.id"
        @click="selectedId = id"
      >
        {{ label }}
      </button>
    </div>
    <div v-if="currentView.leastWidth" class="enlarge">
      <button v-if="isEnlarged" type="button" @click="player.togglePlay()">
        {{ player.isPlaying.value ? strings.pause : strings.play }}
      </button>
      <button type="button" @click="isEnlarged = !isEnlarged">
        {{ isEnlarged ? strings.close : strings.enlarge }}
      </button>
    </div>
  </div>
</template>

<style scoped>
.demo-picture {
  position: relative;
  display: grid;
  min-width: 0;
  min-height: 0;
}
.demo-picture > :first-child {
  min-width: 0;
  min-height: 0;
}
.views {
  position: absolute;
  z-index: 1;
  top: 10px;
  right: 10px;
  display: flex;
  overflow: hidden;
  border: 1px solid var(--soft);
  border-radius: 8px;
  background: var(--panel);
}
.views button {
  padding: 1px 12px;
  border: 0;
  background: none;
  color: var(--soft);
  cursor: pointer;
  font: inherit;
  font-size: 18px;
}
.views button[aria-pressed='true'] {
  background: var(--ink);
  color: var(--paper);
}
/* See small-screen.css. */
.enlarge {
  display: none;
}
.views button:focus-visible {
  outline-offset: -4px;
}
</style>
