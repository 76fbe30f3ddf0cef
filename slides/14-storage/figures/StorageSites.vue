<!-- Three buildings full of disks, and above them the photo as far as their pieces can recover it. -->
<script setup lang="ts">
import { PacketTrail } from '@peerlab/ui/components'
import { between, colorOf } from '@peerlab/ui/figures'
import { computed } from 'vue'
import VacationPhoto from './VacationPhoto.vue'
import PhotoPiece from './PhotoPiece.vue'
import { diskPoint, disksPerSite, needed, sites, siteX, type Placement } from './coded-photo.ts'

const {
  width,
  placement,
  failed,
  downloads,
  uploads = [],
  progress,
} = defineProps<{
  width: number
  placement: Placement
  /** These three list disks. */
  failed: readonly number[]
  downloads: readonly number[]
  uploads?: readonly number[]
  /** From 0 to 1. The downloads take the first half, and the uploads the second. */
  progress: number
  burningSite?: number | undefined
}>()

const pieces = computed(() => [...placement].filter(([disk]) => !failed.includes(disk)).map(([, piece]) => piece))
const isReadable = computed(() => pieces.value.length >= needed)
const transfers = computed(() =>
  [...downloads, ...uploads]
    .toSorted((a, b) => a - b)
    .map((disk, i, all) => {
      const photo = { x: width / 2 + 80 * ((i + 0.5) / all.length - 0.5), y: 110 }
      const drive = diskPoint(disk, width)
      const trail = uploads.includes(disk)
        ? { from: photo, to: drive, tone: 'second' as const, progress: Math.max(0, 2 * progress - 1) }
        : { from: drive, to: photo, tone: 'special' as const, progress: Math.min(1, 2 * progress) }
      return { disk, trail, at: between(trail.from, trail.to, trail.progress) }
    })
    .filter(({ trail }) => trail.progress > 0),
)
const translate = ({ x, y }: { x: number; y: number }): string => `translate(${x} ${y})`
const outlineOf = (disk: number): string =>
  colorOf(transfers.value.find((each) => each.disk === disk)?.trail.tone ?? 'idle')
</script>

<template>
  <g text-anchor="middle">
    <g v-for="(_, strip) of needed" :key="strip" :transform="`translate(${width / 2 - 78 + 39 * strip} 2)`">
      <VacationPhoto v-if="isReadable || pieces.includes(strip)" :width="38" :height="104" :strip :strips="needed" />
      <template v-else>
        <rect class="attack-area" width="38" height="104" />
        <text class="bold-text fill-bad" x="19" y="58">?</text>
      </template>
    </g>
    <text class="huge-text" :class="isReadable ? 'fill-good' : 'fill-bad'" :x="width / 2 + 126" y="46">{{
      pieces.length
    }}</text>
    <text :x="width / 2 + 126" y="70">pieces,</text>
    <text :x="width / 2 + 126" y="92">{{ needed }} needed</text>
    <g v-for="(name, site) of sites" :key="name" :transform="`translate(${siteX(site, width)} 0)`">
      <path
        v-if="site === burningSite"
        class="fill-bad"
        d="M-50 168q-10-22 8-40q0 14 10 14q-2-20 16-32q-2 20 12 22q8-6 8-16q16 12 14 26q10-2 14-14q22 18 18 40L0 148z"
      />
      <path
        :class="site === burningSite ? 'attack-area' : 'area'"
        d="M-54 320V170L0 148l54 22v150z"
        stroke="var(--idle)"
      />
      <text class="bold-text" y="312">{{ name }}</text>
    </g>
    <PacketTrail v-for="{ disk, trail } of transfers" :key="disk" v-bind="trail" />
    <g v-for="(_, disk) of sites.length * disksPerSite" :key="disk" :transform="translate(diskPoint(disk, width))">
      <rect
        x="-21"
        y="-27"
        width="42"
        height="54"
        rx="6"
        fill="var(--panel)"
        :stroke="outlineOf(disk)"
        :stroke-width="placement.has(disk) ? 2.5 : 0.6"
      />
      <PhotoPiece
        v-if="placement.has(disk) && (progress === 1 || !uploads.includes(disk))"
        :piece="placement.get(disk)!"
        :opacity="failed.includes(disk) ? 0.4 : 1"
      />
      <g v-else class="link"><circle cy="-4" r="13" /><circle cy="-4" r="2" /><path d="M-12 18h4m4 0h16" /></g>
      <path v-if="failed.includes(disk)" class="attack" d="M-12-12 12 12M12-12-12 12" />
    </g>
    <PhotoPiece
      v-for="{ disk, at } of transfers.filter(({ trail }) => trail.progress < 1)"
      :key="disk"
      :piece="placement.get(disk)!"
      :transform="translate(at)"
    />
  </g>
</template>
