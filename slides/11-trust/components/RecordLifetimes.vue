<!-- Two BEP 44 records on one time axis. Each publication keeps a record for two more hours. -->
<script setup lang="ts">
import { FigureArrow, FigureNode, SlideFigure } from '@peerlab/ui/components'

const lifetimeHours = 2
const lastHour = 6
const records = [
  { name: 'Published once', y: 110, publishedAt: [0] },
  { name: 'Republished', y: 300, publishedAt: [0, 1, 2, 3, 4, 5] },
].map((record) => ({ ...record, storedUntil: Math.min(lastHour, record.publishedAt.at(-1)! + lifetimeHours) }))
const barHeight = 70
const axisY = 420
const x = (hour: number): number => 260 + 146 * hour
</script>

<template>
  <SlideFigure
    label="A record that’s published once may be gone after two hours. One that’s republished every hour stays available."
  >
    <g v-for="{ name, y, publishedAt, storedUntil } of records" :key="name" :transform="`translate(0 ${y})`">
      <text class="big-text" :y="barHeight / 2" dy="0.35em" text-anchor="start">{{ name }}</text>
      <g v-for="hour of publishedAt" :key="hour">
        <text class="bold-text fill-second" :x="x(hour)" y="-56">publish</text>
        <FigureArrow kind="names" :x1="x(hour)" :x2="x(hour)" :y1="-48" :y2="0" :gap="3" />
      </g>
      <rect class="fill-good" :x="x(0)" :width="x(storedUntil) - x(0)" :height="barHeight" rx="8" />
      <g :transform="`translate(0 ${barHeight / 2})`">
        <text class="big-text inverse-text" :x="x(storedUntil / 2)" dy="0.35em">readers find it</text>
        <template v-if="storedUntil < lastHour">
          <FigureNode tone="dead" :x="x(storedUntil) + 36" :y="0" :r="22" />
          <text class="huge-text fill-bad" :x="x(storedUntil) + 74" dy="0.35em" text-anchor="start">expired</text>
        </template>
      </g>
    </g>
    <path class="axis" :d="`M${x(0)} ${axisY}H${x(lastHour)}`" />
    <g v-for="(_, hour) of lastHour + 1" :key="hour">
      <path class="axis" :d="`M${x(hour)} ${axisY}v10`" />
      <text :x="x(hour)" :y="axisY + 38">{{ hour }} h</text>
    </g>
  </SlideFigure>
</template>
