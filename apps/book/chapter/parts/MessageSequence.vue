<!-- The theme's sequence diagram, laid out in HTML so that its labels wrap on a phone instead of shrinking. -->
<script setup lang="ts">
import type { SequenceMessage } from '../../../../ui/figures/MessageSequence.vue'

const { lanes } = defineProps<{
  lanes: readonly string[]
  messages: readonly SequenceMessage[]
  /** A description of the figure for screen readers. */
  label: string
}>()

const tones = { way: 'good', names: 'second', question: 'special' } as const
const percentAt = (lane: number): number => (100 * lane) / (lanes.length - 1)
const styleOf = ({ from, to, kind = 'way' }: SequenceMessage) => ({
  marginLeft: `${percentAt(Math.min(from, to))}%`,
  width: `${percentAt(Math.abs(to - from))}%`,
  '--color': `var(--tone-${tones[kind]})`,
  '--line': kind === 'question' ? 'dashed' : 'solid',
})
</script>

<template>
  <div class="sequence" role="img" :aria-label="label" :style="{ '--lanes': lanes.length }">
    <div class="lanes">
      <b v-for="lane of lanes" :key="lane">{{ lane }}</b>
    </div>
    <div class="messages">
      <i v-for="(lane, i) of lanes" :key="lane" class="lifeline" :style="{ left: `${percentAt(i)}%` }" />
      <div v-for="(message, row) of messages" :key="row" class="message" :style="styleOf(message)">
        <span>{{ message.label }}</span>
        <i class="arrow" :class="{ 'is-backward': message.to < message.from, 'is-lost': message.isLost }" />
      </div>
    </div>
  </div>
</template>

<style scoped>
.sequence {
  font-size: 16px;
  line-height: 1.25;
  text-align: center;
}
.lanes {
  display: grid;
  align-items: end;
  grid-template-columns: repeat(var(--lanes), minmax(0, 1fr));
}
.messages {
  position: relative;
  padding: 4px 0 12px;
  margin: 6px calc(50% / var(--lanes)) 0;
}
.lifeline {
  position: absolute;
  border-left: 2px solid var(--idle);
  margin-left: -1px;
  inset-block: 0;
}
.message {
  position: relative;
  padding: 12px 4px 6px;
}
span {
  background: var(--paper);
  overflow-wrap: anywhere;
}
.arrow {
  position: relative;
  display: block;
  border-top: 3px var(--line) var(--color);
  margin: 6px 4px 0 0;
}
.arrow::after {
  position: absolute;
  top: -8.5px;
  right: -5px;
  width: 13px;
  height: 14px;
  background: var(--color);
  clip-path: polygon(0 0, 100% 50%, 0 100%);
  content: '';
}
.is-backward {
  scale: -1 1;
  translate: 4px;
}
.is-lost {
  width: 62%;
}
.is-lost.is-backward {
  margin-left: 36%;
}
.is-lost::after {
  top: -14px;
  right: -22px;
  width: 20px;
  height: auto;
  background: none;
  clip-path: none;
  color: var(--soft);
  content: '×';
  font: 700 28px / 24px var(--font-text);
}
</style>
