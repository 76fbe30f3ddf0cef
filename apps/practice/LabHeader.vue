<!-- A lab's name, its reference material, and the score. The slot has the steps. -->
<script setup lang="ts">
import { computed } from 'vue'
import type { Outdated } from '../../course/labs/passes.ts'
import type { Lab } from '../../ui/labs/code/labs.ts'
import LabIcon from '../../ui/labs/LabIcon.vue'
import { scoreOf } from './score.ts'
import { splitTitle } from './steps/steps.ts'
import { strings } from './strings.ts'
import type { Drawer, DrawerName } from './use-drawer.ts'

const { lab, passed, outdated, unchecked } = defineProps<{
  lab: Lab
  passed: readonly string[]
  outdated?: Outdated | undefined
  unchecked?: readonly string[] | undefined
  drawer: Drawer
  drawers: readonly DrawerName[]
  /** Takes the place of the link to the other labs. */
  note?: string
  /** A small screen has room for the score only beside the results. */
  isResults?: boolean
}>()

const score = computed(() => scoreOf(lab, { passed, outdated, unchecked }))
</script>

<template>
  <header class="lab-header">
    <div class="name">
      <span v-if="note" class="soft">{{ note }}</span>
      <a v-else class="quiet soft" href="#"><LabIcon name="left" /><span>{{ strings.back }}</span></a>
      <h1 :title="lab.title" :class="{ 'is-long': splitTitle(lab.title).name.length > 16 }">
        {{ splitTitle(lab.title).name }}
      </h1>
    </div>
    <slot />
    <div class="links">
      <button
        v-for="name of drawers"
        :key="name"
        type="button"
        class="quiet"
        :aria-expanded="drawer.name.value === name"
        @click="drawer.toggle(name)"
      >
        {{ strings.drawers[name] }}
      </button>
      <span class="soft score" :class="{ 'is-final': isResults }">
        <span>{{ score.text }}</span>
        <small v-if="score.caveat">{{ ` ${score.caveat}` }}</small>
      </span>
    </div>
    <slot name="actions" />
  </header>
</template>

<style scoped>
.lab-header,
.links {
  display: flex;
  flex: none;
  align-items: center;
  gap: 0 18px;
}
.lab-header {
  min-height: 74px;
  padding: 0 var(--gutter);
  border-bottom: 1px solid var(--hairline);
  font-size: 15px;
}
.name {
  max-width: 175px;
  font-size: 14px;
}
h1 {
  margin: -3px 0 4px;
  font-size: 22px;
}
.is-long {
  font-size: 17px;
  line-height: 1.1;
}
/* The score and its caveat change as the student types and checks, which mustn't move the steps. */
.score {
  position: relative;
  min-width: 5.8em;
  text-align: right;
}
.score small {
  position: absolute;
  top: 100%;
  right: 0;
  font-size: 13px;
  line-height: 1;
  white-space: nowrap;
}
@media (max-width: 900px) {
  .lab-header {
    display: grid;
    padding-block: 4px;
    border: 0;
    row-gap: 4px;
    grid-template-columns: minmax(104px, 1fr) auto;
  }
  .name {
    display: flex;
    max-width: none;
    align-items: center;
    gap: 16px;
    grid-column: 1 / -1;
  }
  .name > a {
    flex: none;
  }
  h1 {
    margin: 0;
  }
  .links {
    flex-wrap: wrap;
    justify-content: end;
    gap: 0 14px;
  }
  :slotted(.room-button) {
    grid-area: 1 / 2;
    justify-self: end;
  }
  .name:has(~ .room-button) {
    grid-column: 1;
  }
  .score:not(.is-final) {
    display: none;
  }
}
/* A phone in landscape has width to spare, but no height for a second row. */
@media (600px <= width <= 900px) and (height < 440px) {
  .lab-header {
    display: flex;
    min-height: 52px;
    padding-block: 0;
  }
}
</style>
