<!-- The people who asked for help, in the order in which they asked. -->
<script setup lang="ts">
import type { QueuedRequest } from '../../../stage/protocol/lab-board.ts'
import { strings } from './strings.ts'

defineProps<{ lab: string; requests: readonly QueuedRequest[] }>()
const emit = defineEmits<{ helped: [id: string] }>()

const text = strings.help
</script>

<template>
  <section class="help-queue" :class="{ 'is-empty': requests.length === 0 }">
    <h2 aria-live="polite">{{ text.title(requests.length) }}</h2>
    <ol>
      <li v-for="request of requests" :key="request.id">
        <i class="person" role="img" :data-state="request.state" :aria-label="request.state" :title="request.state" />
        <div class="who">
          <b><bdi>{{ request.name }}</bdi></b> <bdi>{{ request.seat }}</bdi>
        </div>
        <div class="what">
          <q v-if="request.question" dir="auto">{{ request.question }}</q>
          <span v-if="request.lab !== lab">{{ request.lab }}</span>
          <b v-if="request.passedTask" class="passed">{{ text.passed(request.passedTask) }}</b>
          <span v-if="request.label">{{ request.label }}</span>
          <small v-if="request.error">{{ request.error }}</small>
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
  column-gap: 32px;
  grid-template-columns: auto minmax(0, 1fr);
}
h2 {
  padding-block: 11px;
  font: 700 23px/1.2 var(--font-heading);
}
.is-empty h2 {
  color: var(--soft);
  font: inherit;
}
ol {
  max-height: 20dvh;
  overflow: auto;
}
li {
  display: grid;
  align-items: center;
  padding: 6px 16px 6px 0;
  overflow: hidden;
  column-gap: 12px;
  grid-template: 'state who what waiting done' / auto minmax(0, 1fr) minmax(0, 2.6fr) auto auto;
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
q ~ span,
small,
.waiting {
  color: var(--soft);
}
small {
  font-size: 14px;
}
.passed {
  color: var(--tone-second);
}
.waiting {
  min-width: 7em;
  grid-area: waiting;
  text-align: right;
}
button {
  grid-area: done;
}
@media (max-width: 900px) {
  .help-queue {
    display: block;
    padding-left: 12px;
  }
  h2 {
    padding-block: 8px;
    font-size: 20px;
  }
  ol {
    max-height: 27dvh;
  }
  li {
    padding-right: 10px;
    column-gap: 8px;
    grid-template: 'state who done' 'what what waiting' / auto minmax(0, 1fr) auto;
  }
  .waiting {
    min-width: 0;
    align-self: start;
    font-size: 14px;
  }
}
</style>
