<!-- Ends a lecture with three things that a newcomer is ready for, and says where an audience can find them. -->
<script setup lang="ts">
import { computed, watch } from 'vue'
import { activityEntry, practicePath } from '../../../stage/protocol/messages.ts'
import { useSlide } from '../../../ui/page/host.ts'
import { audienceAddress } from '../../../ui/room/audience-address.ts'
import { room } from '../../../ui/room/room-state.ts'
import { shortAddress } from '../../../ui/room/short-address.ts'
import { isSelfPaced } from '../../../ui/votes/own-guesses.ts'
import { courseModules, warmUpLab } from '../../modules.ts'
import StartIcon from '../pages/StartIcon.vue'
import { strings } from '../strings.ts'

const { puzzle, lab, book, ...labels } = strings.nextSteps
const chapter = courseModules[0]!
const steps = [
  { icon: 'present', path: 'playground/?puzzle=1', ...puzzle },
  { icon: 'practice', path: practicePath(warmUpLab), ...lab },
  { icon: 'read', path: `read/${chapter.id}/`, title: book.title, text: book.text(chapter.question) },
] as const

const address = computed(audienceAddress)

// The session's address takes a phone to the voting page, so that page has to offer the same links.
const { isPresented, slideNumber } = useSlide()
watch(
  [isPresented, room.leads],
  () => isPresented.value && room.say(activityEntry, { slide: slideNumber.value, title: labels.title, links: steps }),
  { immediate: true },
)
</script>

<template>
  <div class="next-steps">
    <a v-for="{ icon, path, title, text } of steps" :key="icon" class="panel-box" :href="`./${path}`" target="_blank">
      <StartIcon :name="icon" />
      <b>{{ title }}</b>
      <span>{{ text }}</span>
    </a>
    <p v-if="address"><span>{{ labels.address }}</span> <code>{{ shortAddress(address) }}</code></p>
    <p v-else-if="!isSelfPaced"><span>{{ labels.noAddress }}</span> <code>{{ labels.command }}</code></p>
  </div>
</template>

<style scoped>
.next-steps {
  display: grid;
  margin-block: auto;
  grid-template-columns: repeat(3, minmax(0, 1fr));
  gap: 24px;
}

.slidev-layout .next-steps a {
  display: flex;
  flex-direction: column;
  gap: 10px;
  padding: 28px 24px;
  border: 2px solid var(--hairline);
  color: var(--ink);
  font-size: 28px;
  line-height: 1.3;
}

.slidev-layout .next-steps a[href]:hover {
  border-color: var(--tone-good);
}

.next-steps svg {
  width: 170px;
}

b {
  margin-top: 12px;
  font: 700 32px/1.2 var(--font-heading);
}

a[href] b {
  color: var(--tone-good);
  text-decoration: underline 2px;
  text-underline-offset: 0.15em;
}

.slidev-layout .next-steps p {
  grid-column: 1 / -1;
  margin: 0;
  font-size: 28px;
  line-height: 1.2;
  overflow-wrap: anywhere;
}

.slidev-layout .next-steps code {
  margin-left: 0.2em;
  font-size: 36px;
  font-weight: 700;
}
</style>
