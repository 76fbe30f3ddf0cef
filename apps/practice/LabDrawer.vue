<!-- Covers the picture, but never the code, with a run or with the slot's reference material. -->
<script setup lang="ts">
import { nextTick, useTemplateRef, watch } from 'vue'
import LabIcon from '../../ui/labs/LabIcon.vue'
import RunPanel from './RunPanel.vue'
import { strings } from './strings.ts'
import type { Drawer } from './use-drawer.ts'

const { drawer } = defineProps<{
  drawer: Drawer
  /** The student's current code. */
  source: string | undefined
}>()

const { name, run } = drawer
const root = useTemplateRef('root')
const body = useTemplateRef('body')
const hasFocus = (): boolean => root.value?.contains(document.activeElement) ?? false

let opener: Element | null = null
let scrollBeforeRun = { name: name.value, top: 0 }
watch(name, async (next, previous) => {
  if (previous === undefined) opener = document.activeElement
  const hadFocus = hasFocus()
  if (next === 'run') scrollBeforeRun = { name: previous, top: body.value?.scrollTop ?? 0 }
  body.value?.scrollTo(0, 0)
  await nextTick()
  if (previous === 'run' && next === scrollBeforeRun.name) body.value?.scrollTo(0, scrollBeforeRun.top)
  // The debugger's keys only work while it has the focus.
  const content = body.value?.querySelector<HTMLElement>('.lab-debugger') ?? body.value
  if (next !== undefined) content?.focus({ preventScroll: true })
  else if (hadFocus && opener instanceof HTMLElement) opener.focus()
})
</script>

<template>
  <section v-show="name" ref="root" class="lab-drawer panel" aria-labelledby="drawer-title" @keydown.esc="drawer.close">
    <div class="bar">
      <h2 id="drawer-title">{{ name && strings.drawers[name] }}</h2>
      <button type="button" class="quiet" @click="drawer.close">
        <LabIcon name="cross" /><span>{{ strings.close }}</span>
      </button>
    </div>
    <div ref="body" class="body" tabindex="0">
      <RunPanel
        v-if="name === 'run' && run"
        :run="run.link"
        :number="run.number"
        :is-debugging="run.isDebugging"
        :is-outdated="run.source !== source"
        @again="drawer.play(run.link, run.isDebugging)"
      />
      <p v-else-if="name === 'run'" class="readme">{{ strings.run.broken }}</p>
      <slot />
    </div>
  </section>
</template>

<style scoped>
.lab-drawer {
  z-index: 5;
  display: flex;
  overflow: hidden;
  flex-direction: column;
  box-shadow: 0 4px 24px #0002;
  font-size: 16px;
}
.bar {
  display: flex;
  align-items: center;
  justify-content: space-between;
  padding: 6px 20px;
  border-bottom: 1px solid var(--hairline);
}
h2 {
  margin: 0;
  font-size: 18px;
}
.body {
  position: relative;
  overflow: auto;
  flex: 1;
  outline-offset: -3px;
  outline-width: 1px;
}
.body :deep(.readme) {
  padding: 0 20px 20px;
}
.body :deep(iframe) {
  display: block;
  width: 100%;
  height: 100%;
  border: 0;
}
</style>
