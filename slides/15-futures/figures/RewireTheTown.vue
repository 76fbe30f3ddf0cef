<!-- The reader adds links, and the censor answers each one by seizing the phone that now matters most. -->
<script setup lang="ts">
import { LiveFigure, TapTarget } from '@peerlab/ui/components'
import { between, polyline, Tween, useLive } from '@peerlab/ui/figures'
import { computed, ref, shallowRef } from 'vue'
import PhoneTown from './PhoneTown.vue'
import TownTally from './TownTally.vue'
import { listNames, positionOf, spareLinks, townLinks, worstTakedown, type Link } from './town.ts'

const budget = 5
const added = shallowRef<readonly Link[]>([])
const isOverBudget = ref(false)
const { model, act, reset, playOnClicks } = useLive(() => {
  added.value = []
  isOverBudget.value = false
  return new Tween()
})

function toggle(link: Link): void {
  const next = added.value.includes(link) ? added.value.filter((other) => other !== link) : [...added.value, link]
  isOverBudget.value = next.length > budget
  if (isOverBudget.value) return
  added.value = next
  act((message) => message.play(1200))
}
playOnClicks(
  [
    [1, 2],
    [3, 5, 7],
  ].map((batch) => () => batch.forEach((i) => toggle(spareLinks[i]!))),
)

const links = computed(() => [...townLinks, ...added.value])
const takedown = computed(() => worstTakedown(links.value))
const isSafe = computed(() => takedown.value.cutOff.length === 0)

function middleOf([a, b]: Link, width: number): string {
  const { x, y } = between(positionOf(a, width), positionOf(b, width), 0.5)
  return `translate(${x} ${y})`
}

const status = computed(() => {
  if (isOverBudget.value) return 'You’ve used all five links. Tap one of them to take it back.'
  if (isSafe.value) return 'The censor has tried all twelve phones, and the message gets around each one.'
  const { removed, cutOff } = takedown.value
  return `The censor’s best move is to seize ${listNames(removed)}, which cuts off ${listNames(cutOff)}. ${added.value.length < budget ? 'Tap a + to add a link.' : 'Try moving a link.'}`
})
</script>

<template>
  <LiveFigure goal="Add five links so that no seizure cuts anyone off" :status :is-done="isSafe" @reset="reset">
    <template #default="{ width }">
      <svg
        class="figure"
        :viewBox="`0 0 ${width} 348`"
        role="group"
        aria-label="The same town. A serves D to F, B serves G to I, and C serves J to L. I and J are linked."
      >
        <PhoneTown :width :links v-bind="takedown" :progress="model.progress">
          <TapTarget
            v-for="link of spareLinks"
            :key="link.join()"
            :label="`Link ${listNames(link)}`"
            :aria-pressed="added.includes(link)"
            @press="toggle(link)"
          >
            <path
              :d="polyline(link.map((phone) => positionOf(phone, width)))"
              stroke="var(--tone-special)"
              :stroke-width="added.includes(link) ? 12 : 1"
              opacity="0.3"
            />
            <g :transform="middleOf(link, width)">
              <circle r="24" fill="transparent" />
              <g v-if="!added.includes(link)" stroke="var(--tone-special)" stroke-width="2">
                <circle r="13" fill="var(--panel)" />
                <path d="M-6 0H6M0-6V6" />
              </g>
            </g>
          </TapTarget>
        </PhoneTown>
        <TownTally
          :width
          name="links left"
          :total="budget"
          :used="added.length"
          :score="`${takedown.cutOff.length} cut off`"
          :tone="isSafe ? 'good' : 'bad'"
        />
      </svg>
    </template>
  </LiveFigure>
</template>
