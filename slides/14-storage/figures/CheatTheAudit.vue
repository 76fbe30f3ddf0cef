<!-- The reader deletes blocks of a photo that they're paid to store, and then faces random audits. -->
<script setup lang="ts">
import { LiveFigure, PacketTrail, PictureButton, PictureIcon, SceneWithPanel, TapTarget } from '@peerlab/ui/components'
import { shorten, Tween, useLive } from '@peerlab/ui/figures'
import { computed, ref } from 'vue'
import VacationPhoto from './VacationPhoto.vue'
import { AuditedDisk, blockCount } from './audited-disk.ts'

const audits = 10
const columns = 6
const tile = 54
const disk = ref(new AuditedDisk())
const { model, act, reset } = useLive(() => {
  disk.value = new AuditedDisk()
  disk.value.toggle(9)
  return new Tween()
})

function faceAudits(): void {
  disk.value.challenges = []
  while (disk.value.challenges.length < audits && !disk.value.isCaught) disk.value.audit()
  act((series) => series.play(350 * disk.value.challenges.length))
}

const asked = computed(() =>
  disk.value.challenges.slice(0, Math.ceil(model.value.progress * disk.value.challenges.length)),
)
const timesAsked = (block: number): number => asked.value.filter((each) => each === block).length
const hasPassed = computed(() => model.value.isIdle && asked.value.length === audits && !disk.value.isCaught)
const odds = computed(() => `${Number((100 * disk.value.oddsOfPassing(audits)).toFixed(1))}%`)
const toneOf = (block?: number) => (block === undefined ? 'idle' : disk.value.deleted.has(block) ? 'bad' : 'second')
const centerOf = (block: number) => ({
  x: tile * ((block % columns) + 0.5),
  y: tile * (Math.floor(block / columns) + 0.5),
})

const status = computed(() => {
  const { challenges, deleted, isCaught } = disk.value
  if (challenges.length === 0)
    return `You’ve deleted ${deleted.size} of ${blockCount} blocks, so your chance of passing is ${odds.value}. Tap a block to delete it.`
  if (!model.value.isIdle) return 'The auditor asks for one random block after another…'
  return isCaught
    ? `Caught. Audit ${challenges.length} asks for block ${challenges.at(-1)! + 1}, and no other bytes match the root. Try your luck again.`
    : `You passed with ${deleted.size} deleted, at odds of ${odds.value}. The auditor will be back tomorrow.`
})
</script>

<template>
  <LiveFigure
    goal="Delete three blocks, then pass ten audits"
    :status
    :is-done="disk.deleted.size >= 3 && hasPassed"
    @reset="reset"
  >
    <template #default="{ isNarrow }">
      <SceneWithPanel
        label="The photo on your disk, and your chance of passing audits"
        :is-narrow
        :height="300"
        :panel-height="132"
      >
        <template #default="{ width }">
          <g :transform="`translate(${(width - columns * tile) / 2} 4)`" text-anchor="middle">
            <VacationPhoto :width="columns * tile" :height="(blockCount / columns) * tile" />
            <TapTarget
              v-for="(number, block) of blockCount"
              :key="block"
              :label="`Delete block ${number}`"
              :state="`audits: ${timesAsked(block)}`"
              :aria-pressed="disk.deleted.has(block)"
              :transform="`translate(${centerOf(block).x} ${centerOf(block).y})`"
              @press="disk.toggle(block)"
            >
              <rect
                :x="-tile / 2"
                :y="-tile / 2"
                :width="tile"
                :height="tile"
                :fill="
                  disk.deleted.has(block) ? 'color-mix(in srgb, var(--tone-bad) 16%, var(--panel))' : 'transparent'
                "
                stroke="var(--panel)"
                stroke-width="2"
              />
              <template v-if="asked.includes(block)">
                <circle r="15" :class="`fill-${toneOf(block)}`" stroke="var(--panel)" stroke-width="2" />
                <text v-if="timesAsked(block) > 1" class="inverse-text" y="5">{{ timesAsked(block) }}×</text>
                <path
                  v-else
                  :d="disk.deleted.has(block) ? 'M-6-6 6 6M6-6-6 6' : 'M-7 0l5 5 9-10'"
                  fill="none"
                  stroke="var(--panel)"
                  stroke-width="3"
                />
              </template>
              <text v-else-if="disk.deleted.has(block)" class="fill-bad" y="5">gone</text>
            </TapTarget>
            <PacketTrail
              v-if="asked.length > 0"
              v-bind="shorten({ x: 70, y: 248 }, centerOf(asked.at(-1)!), 14)"
              tone="special"
              :scale="1.3"
            />
            <PictureIcon shape="eye" tone="special" :x="70" :y="248" :scale="1.2">auditor</PictureIcon>
            <PictureButton :x="210" :y="256" :width="170" tone="special" text="Face ten audits" @press="faceAudits" />
          </g>
        </template>
        <template #panel="{ width }">
          <text class="bold-text" y="14">Chance of passing: {{ odds }}</text>
          <rect
            v-for="(audit, i) of audits"
            :key="audit"
            :class="`fill-${toneOf(asked[i])}`"
            :x="(i * width) / audits"
            :y="108 - 80 * disk.oddsOfPassing(audit)"
            :width="width / audits - 4"
            :height="2 + 80 * disk.oddsOfPassing(audit)"
            rx="2"
          />
          <path class="link" stroke-dasharray="3 4" :d="`M0 28H${width - 48}`" />
          <text class="soft-text halo-text" :x="width - 4" y="34" text-anchor="end">100%</text>
          <text class="soft-text" y="130">1 audit</text>
          <text class="soft-text" :x="width - 4" y="130" text-anchor="end">all 10</text>
        </template>
      </SceneWithPanel>
    </template>
  </LiveFigure>
</template>
