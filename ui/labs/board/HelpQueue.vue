<!-- The people who asked for help, in the order in which they asked. -->
<script setup lang="ts">
import { computed, ref } from 'vue'
import { plainText } from '../../../course/labs/code-spans.ts'
import type { QueuedRequest } from '../../../stage/protocol/lab-board.ts'
import { strings } from './strings.ts'

const { requests } = defineProps<{ lab: string; requests: readonly QueuedRequest[] }>()
const emit = defineEmits<{ helped: [id: string] }>()

const text = strings.help
const collapsedRows = 3
const isExpanded = ref(false)
const shown = computed(() => (isExpanded.value ? requests : requests.slice(0, collapsedRows)))
</script>

<template>
  <section class="help-queue" :class="{ 'is-empty': requests.length === 0, 'is-expanded': isExpanded }">
    <header>
      <h2 aria-live="polite">{{ text.title(requests.length) }}</h2>
      <button
        v-if="requests.length > collapsedRows"
        type="button"
        class="lab-board-link"
        :aria-expanded="isExpanded"
        @click="isExpanded = !isExpanded"
      >
        {{ isExpanded ? text.fewer : text.more(requests.length - collapsedRows) }}
      </button>
    </header>
    <ol>
      <li v-for="request of shown" :key="request.id">
        <i class="person" role="img" :data-state="request.state" :aria-label="request.state" :title="request.state" />
        <div class="who">
          <b><bdi>{{ request.name }}</bdi></b> <bdi>{{ request.seat }}</bdi>
        </div>
        <div class="what">
          <span v-if="request.lab !== lab" class="task">{{ request.lab }}</span>
          <span class="task">{{ request.task || text.allPassed }}</span>
          <span v-if="request.label">{{ request.label }}</span>
          <b v-if="request.passedTask" class="passed">{{ text.passed(request.passedTask) }}</b>
          <q v-if="request.question" dir="auto">{{ request.question }}</q>
          <small v-if="request.error">{{ plainText(request.error, (code) => code) }}</small>
        </div>
        <span class="waiting">{{ text.waiting(request.minutes) }}</span>
        <button type="button" class="lab-board-button" @click="emit('helped', request.id)">{{ text.helped }}</button>
      </li>
    </ol>
  </section>
</template>

<style scoped>
.help-queue {
  display: grid;
  padding-left: 22px;
  border: 1px solid var(--hairline);
  border-radius: var(--radius);
  background: var(--panel);
  column-gap: 24px;
  grid-template-columns: auto minmax(0, 1fr);
}
header {
  padding-block: 11px;
}
h2 {
  font: 700 23px/1.2 var(--font-heading);
}
.is-empty h2 {
  color: var(--soft);
  font: inherit;
}
ol {
  display: grid;
  align-content: start;
  column-gap: 14px;
  grid-template-columns: auto fit-content(28%) minmax(0, 1fr) auto auto;
}
.is-expanded ol {
  max-height: 45dvh;
  overflow: auto;
}
li {
  display: grid;
  align-items: center;
  padding: 4px 16px 4px 0;
  grid-column: 1 / -1;
  grid-template-areas: 'state who what waiting done';
  grid-template-columns: subgrid;
  overflow-wrap: anywhere;
}
li + li {
  border-top: 1px solid var(--hairline);
}
.who b {
  margin-right: 8px;
  font-size: 19px;
}
.what {
  display: flex;
  flex-wrap: wrap;
  align-items: baseline;
  column-gap: 14px;
  grid-area: what;
}
.who > bdi,
.task,
small,
.waiting {
  color: var(--soft);
}
small {
  flex-basis: 100%;
  font-size: 14px;
}
.passed {
  color: var(--tone-second);
}
.waiting {
  grid-area: waiting;
  text-align: right;
}
li button {
  grid-area: done;
}
@media (max-width: 900px) {
  .help-queue {
    display: block;
    padding-left: 12px;
  }
  header {
    display: flex;
    align-items: center;
    justify-content: space-between;
    padding: 8px 12px 8px 0;
  }
  h2 {
    font-size: 20px;
  }
  ol {
    display: block;
  }
  li {
    padding-right: 10px;
    column-gap: 8px;
    grid-template: 'state who done' 'what what waiting' / auto minmax(0, 1fr) auto;
  }
  .waiting {
    align-self: start;
    font-size: 14px;
  }
}
</style>
