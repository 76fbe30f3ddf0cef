<!-- Shows what one handler received and did, and the state that it left behind. -->
<script setup lang="ts">
import { computed, inject, watch } from 'vue'
import type { Moment } from '../../recording/debugger/causality.ts'
import type { NodeStep, StepDetail } from '../../recording/debugger/debug-session.ts'
import { formatMs } from '../../recording/debugger/describe-call.ts'
import ChangedValues from './ChangedValues.vue'
import { sourceViewerKey } from './source-viewer.ts'
import SourceLink from './SourceLink.vue'
import StateTree from './StateTree.vue'
import { strings } from './strings.ts'

const { step, detail } = defineProps<{ step: NodeStep; detail: StepDetail }>()
defineEmits<{ go: [moment: Moment] }>()

const sections = computed(() =>
  (['captured', 'fields', 'variables', 'storage', 'timers'] as const).filter(
    (section) => detail.state[section].length > 0 || (section !== 'captured' && section !== 'variables'),
  ),
)

const viewer = inject(sourceViewerKey, undefined)
watch(
  () => detail,
  (current, _, onCleanup) => viewer && onCleanup(viewer.follow(current)),
  { immediate: true },
)
</script>

<template>
  <div class="step-view">
    <section class="handler">
      <h3 class="headline">
        <span>{{ `${step.title} ` }}</span>
        <span class="soft">at {{ formatMs(step.time) }}</span>
        <SourceLink :to="detail.handler" :detail="detail" />
      </h3>
      <ChangedValues :detail="detail" />
      <StateTree v-if="detail.input" class="data" :rows="[detail.input]" />
      <button v-if="detail.cause" type="button" class="link" @click="$emit('go', detail.cause)">
        ↖ {{ strings.cause(detail.isMessage) }}
      </button>
      <p v-if="detail.error" class="error headline">
        <span>{{ strings.threw(detail.error) }}</span>
        <SourceLink :to="detail.throwSite" :detail="detail" />
      </p>
      <p v-else-if="detail.isDown" class="soft">{{ strings.isDown }}</p>
      <p v-else-if="detail.actions.length === 0" class="soft">{{ strings.noActions }}</p>
      <ul v-else class="actions" tabindex="0">
        <li v-for="({ text, data, delivery, dropReason, site }, i) of detail.actions" :key="i">
          <p class="headline">
            <span>{{ `${text} ` }}</span>
            <button v-if="delivery" type="button" class="link" @click="$emit('go', delivery)">
              {{ strings.arrives(formatMs(delivery.time)) }} ↘
            </button>
            <span v-else-if="dropReason" class="error">{{ strings.dropped(dropReason) }}</span>
            <SourceLink :to="site" :detail="detail" />
          </p>
          <StateTree v-if="data" class="data" :rows="[data]" />
        </li>
      </ul>
      <template v-if="detail.logs.length > 0">
        <h4>{{ strings.console }}</h4>
        <code class="logs">{{ detail.logs.join('\n') }}</code>
      </template>
    </section>
    <section class="state">
      <template v-for="section of sections" :key="section">
        <h4>
          <span>{{ `${strings.sections[section]} ` }}</span>
          <span v-if="detail.state[section].length === 0" class="soft">{{ strings.none }}</span>
        </h4>
        <StateTree :rows="detail.state[section]" :is-root="section !== 'storage'" />
      </template>
    </section>
  </div>
</template>

<style scoped>
.step-view {
  display: grid;
  align-content: start;
  gap: 4px 24px;
  grid-template-columns: minmax(0, 1fr);
}
h3,
h4 {
  margin: 0;
  font: inherit;
  font-weight: 700;
  overflow-wrap: anywhere;
}
h4 {
  margin-top: 8px;
}
.soft {
  font-weight: 400;
}
code {
  display: block;
  padding: 0;
  background: none;
  font-family: var(--font-mono);
  font-size: 14px;
  overflow-wrap: anywhere;
  white-space: pre-wrap;
}
.changed-values {
  padding: 6px 0;
  border-bottom: 1px solid var(--hairline);
  margin-bottom: 6px;
}
.actions {
  overflow: auto;
  max-height: 9em;
}
.actions:has([aria-expanded='true']) {
  max-height: none;
}
.headline {
  display: flex;
  flex-wrap: wrap;
  align-items: baseline;
  column-gap: 6px;
}
.handler :deep(button) {
  min-height: 24px;
}
.data :deep(.change) {
  display: none;
}
.actions > li {
  padding-left: 8px;
  border-left: 2px solid var(--hairline);
  margin-top: 4px;
}
.error {
  color: var(--tone-bad);
  font-weight: 600;
  overflow-wrap: anywhere;
}
@container debugger (min-width: 1000px) {
  .step-view {
    grid-template-columns: minmax(0, 2fr) minmax(0, 3fr);
  }
  .actions {
    max-height: none;
  }
  .state h4:first-child {
    margin-top: 0;
  }
}
</style>
