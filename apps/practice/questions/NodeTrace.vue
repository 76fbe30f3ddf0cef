<!-- Draws one node's lifeline, with events arriving from the left and its actions on the right. -->
<script setup lang="ts">
import { describeActions } from '../../../course/labs/exam/question.ts'
import type { NodeRun } from '../../../course/labs/quiz.ts'
import { strings } from '../strings.ts'

defineProps<{ run: NodeRun; showsActions: boolean }>()
</script>

<template>
  <div class="node-trace">
    <p>{{ run.given }}</p>
    <b class="node">{{ strings.questions.node }}</b>
    <ol>
      <li v-for="({ event, from, actions }, i) of run.trace" :key="i">
        <span class="event">
          <span class="soft">{{ i + 1 }}</span>
          <b v-if="from">{{ from }}</b>
          <span :class="from ? 'arrow' : 'local'">{{ event }}</span>
        </span>
        <span class="actions">{{ showsActions ? describeActions(actions).join('\n') : '?' }}</span>
      </li>
    </ol>
    <p class="soft notes">{{ run.notes }}</p>
  </div>
</template>

<style scoped>
.node-trace {
  --lifeline: 58%;
  font-size: 15px;
}
p,
ol {
  padding: 0;
  margin: 0 0 10px;
}
.node {
  display: inline-block;
  margin-left: var(--lifeline);
  color: var(--tone-good);
  transform: translateX(-50%);
}
li {
  display: grid;
  grid-template-columns: var(--lifeline) minmax(0, 1fr);
}
.event {
  display: flex;
  align-items: center;
  padding-block: 8px;
  border-right: 4px solid var(--tone-good);
  gap: 12px;
}
.arrow,
.local {
  position: relative;
  flex: 1;
  padding-right: 14px;
  overflow-wrap: anywhere;
  text-align: right;
}
.arrow {
  border-bottom: 2px solid;
}
.arrow::after {
  position: absolute;
  right: -1px;
  bottom: -6px;
  border-left: 10px solid;
  border-block: 5px solid transparent;
  content: '';
}
.actions {
  align-self: center;
  padding: 4px 0 4px 12px;
  color: var(--tone-good);
  overflow-wrap: anywhere;
  white-space: pre-line;
}
.notes {
  font-size: 14px;
}
</style>
