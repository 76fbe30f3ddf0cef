<!-- A slide from a presenter's Markdown file. The CLI renders the Markdown, and escapes any HTML in it. -->
<script setup lang="ts">
import { defineAsyncComponent, useTemplateRef, watchPostEffect, type Component } from 'vue'
import type { OwnComponent, OwnSlide } from '../../../course/decks/workshops.ts'
import Demo from '../../../ui/demo/Demo.vue'
import { useSlide } from '../../../ui/page/host.ts'
import Poll from '../../../ui/votes/Poll.vue'
import Predict from '../../../ui/votes/Predict.vue'
import FitContent from './FitContent.vue'

const DrawnNetwork = defineAsyncComponent(() => import('../../../ui/drawing/DrawnNetwork.vue'))
const components: Record<OwnComponent['name'], Component> = { Demo, DrawnNetwork, Poll, Predict }
const { frontmatter, clicks } = useSlide()
const own = frontmatter['own'] as OwnSlide | undefined

// An item keeps its space while it's hidden, so that the slide doesn't shrink with each click.
const content = useTemplateRef('content')
watchPostEffect(() => {
  for (const item of content.value?.querySelectorAll<HTMLElement>('[data-click]') ?? [])
    item.style.visibility = Number(item.dataset['click']) > clicks.value ? 'hidden' : ''
})
</script>

<template>
  <div v-if="own?.component" class="own-slide has-component">
    <FitContent class="own-text"><div class="own-content" v-html="own.html" /></FitContent>
    <component :is="components[own.component.name]" class="own-component" v-bind="own.component.props" />
    <FitContent v-if="own.htmlBelow" class="own-text"><div class="own-content" v-html="own.htmlBelow" /></FitContent>
  </div>
  <FitContent v-else class="own-slide">
    <div v-if="own" ref="content" class="own-content" v-html="own.html" />
    <slot v-else />
  </FitContent>
</template>

<style scoped>
.own-slide {
  height: 100%;
}

.has-component {
  display: flex;
  flex-direction: column;
}

.own-text {
  max-height: 30%;
  flex: none;
}

.own-text .own-content :deep(:is(h1, p)) {
  margin: 0 0 8px;
}

.has-component > .own-component {
  min-height: 0;
  flex: 1 1 0;
}

.own-content {
  font-size: 30px;
}

.own-content :deep(h1) {
  margin-bottom: 28px;
}

.own-content :deep(h1 + p) {
  color: inherit;
  font: inherit;
}

/* A heading on its own opens a section. */
.own-slide:not(.has-component) .own-content:has(> h1:only-child) :deep(h1) {
  margin: 200px 0 0;
  padding-inline-start: 36px;
  border-inline-start: 6px solid var(--ink);
  font-size: 76px;
}

.own-content :deep(h3) {
  margin-top: 20px;
  font-size: 1em;
  font-weight: 700;
}

/* A marker that sticks out on the right counts as overflow, which would shrink the slide. */
.own-content :deep(ol[dir='rtl']) {
  padding-inline-start: 0.8em;
}

/* Like a logo, a transparent diagram is usually made for white paper. */
.own-content :deep(img) {
  display: inline-block;
  max-width: 100%;
  max-height: 480px;
  background: #fbfaf7;
}

/* In a right-to-left paragraph, the halves of wrapped code would land on opposite edges. */
.own-content :deep([dir='rtl'] code:not(pre code)) {
  display: inline-block;
}

.own-content :deep(pre) {
  width: fit-content;
  min-width: 100%;
  margin: 20px 0;
  padding: var(--slidev-code-padding);
  border: 1px solid var(--hairline);
  border-radius: var(--radius);
  background: var(--panel);
  font-size: 24px;
}

.own-content :deep(pre code) {
  font-size: inherit;
}

.own-content :deep(mark) {
  display: inline-block;
  min-width: calc(100% + 12px);
  margin-left: -12px;
  padding-left: 8px;
  border-left: 4px solid var(--tone-good);
  background: color-mix(in srgb, var(--tone-good) 14%, transparent);
  color: inherit;
}

.own-content :deep(.token-comment) {
  color: var(--code-token-comment);
}

.own-content :deep(.token-string) {
  color: var(--code-token-string);
}

.own-content :deep(.token-keyword) {
  color: var(--code-token-keyword);
}

.own-content :deep(.token-function) {
  color: var(--code-token-function);
}

.own-content :deep(blockquote) {
  padding: 2px 28px;
  border: 0;
  border-inline-start: 6px solid var(--hairline);
  background: none;
  color: inherit;
  font-size: inherit;
}
</style>
