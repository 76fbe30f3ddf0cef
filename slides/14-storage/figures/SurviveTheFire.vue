<!-- The reader places the pieces of a 4-of-6 code, and tests the placement by burning one building at a time. -->
<script setup lang="ts">
import { LiveFigure, PictureButton, TapTarget } from '@peerlab/ui/components'
import { Tween, useLive } from '@peerlab/ui/figures'
import { computed, reactive } from 'vue'
import PhotoPiece from './PhotoPiece.vue'
import StorageSites from './StorageSites.vue'
import { diskPoint, disksPerSite, needed, placementOn, siteOf, sites, siteX } from './coded-photo.ts'

const firstDisks = [0, 1, 2, 4, 5, 8]
const initialState = () => ({
  placement: placementOn(firstDisks),
  /** The sites that have burned since the placement last changed. Only the latest is still burning. */
  fires: [] as number[],
  isEmptyHanded: false,
})
const state = reactive(initialState())
const { model, act, reset, playOnClicks } = useLive(() => {
  Object.assign(state, initialState())
  return new Tween()
})

const burningSite = computed(() => state.fires.at(-1))
const inHand = computed(() => [...firstDisks.keys()].filter((piece) => ![...state.placement.values()].includes(piece)))
const disksOutside = (site?: number): number[] => [...state.placement.keys()].filter((disk) => siteOf(disk) !== site)
const hasSurvived = (site: number): boolean => state.fires.includes(site) && disksOutside(site).length >= needed
const isDone = computed(() => sites.every((_, site) => hasSurvived(site)))

function toggle(disk: number): void {
  state.isEmptyHanded = !state.placement.has(disk) && inHand.value.length === 0
  if (state.isEmptyHanded) return
  if (state.placement.has(disk)) state.placement.delete(disk)
  else state.placement.set(disk, inHand.value[0]!)
  state.fires = []
}

function burn(site: number): void {
  state.isEmptyHanded = false
  state.fires.push(site)
  act((download) => download.play(1600))
}
playOnClicks([() => burn(1), () => burn(0), () => [2, 9].forEach(toggle), () => burn(0)])

function describeDisk(disk: number): string {
  const contents = state.placement.has(disk) ? 'has a piece' : 'empty'
  return `${sites[siteOf(disk)]} disk ${(disk % disksPerSite) + 1}, ${contents}`
}

const status = computed(() => {
  if (state.isEmptyHanded) return 'You only pay for six pieces. Tap one to pick it up first.'
  if (isDone.value)
    return 'Two pieces per building survive any one fire, in 1.5 times the photo’s size. Replicas would need twice its size.'
  const site = burningSite.value
  if (site !== undefined) {
    const result = hasSurvived(site)
      ? 'Any four rebuild every strip. What about the other buildings?'
      : 'That’s too few to decode. Tap a piece to move it.'
    return `${sites[site]} burns, which leaves ${disksOutside(site).length} of 6 pieces. ${result}`
  }
  if (inHand.value.length > 0) return 'Tap an empty disk to put a piece down.'
  const holdings = sites.map((name, i) => `${name} holds ${state.placement.size - disksOutside(i).length}`)
  return `${holdings.join(', ')}. Start a fire, or tap a piece to move it.`
})
</script>

<template>
  <LiveFigure goal="Survive a fire in each building" :status :is-done @reset="reset">
    <template #default="{ width }">
      <svg
        class="figure"
        :viewBox="`0 0 ${width} 376`"
        role="group"
        aria-label="Six pieces of a photo in three buildings"
      >
        <StorageSites
          :width
          :placement="state.placement"
          :burning-site
          :failed="[...state.placement.keys()].filter((disk) => siteOf(disk) === burningSite)"
          :downloads="disksOutside(burningSite).slice(0, needed)"
          :progress="model.progress"
        />
        <PhotoPiece
          v-for="(piece, i) of inHand"
          :key="piece"
          :piece
          :transform="`translate(${width / 2 - 126 - 5 * i} 42) rotate(-10)`"
        />
        <text v-if="inHand.length > 0" :x="width / 2 - 126" y="92" text-anchor="middle">in hand</text>
        <TapTarget
          v-for="(_, disk) of sites.length * disksPerSite"
          :key="disk"
          :label="describeDisk(disk)"
          @press="toggle(disk)"
        >
          <rect
            v-bind="diskPoint(disk, width)"
            transform="translate(-24 -29)"
            width="48"
            height="58"
            fill="transparent"
          />
        </TapTarget>
        <PictureButton
          v-for="(name, site) of sites"
          :key="name"
          :x="siteX(site, width)"
          :y="351"
          :tone="hasSurvived(site) ? 'second' : 'bad'"
          :text="hasSurvived(site) ? 'Survived' : 'Burn'"
          :label="`Burn ${name}${hasSurvived(site) ? ', survived' : ''}`"
          @press="burn(site)"
        />
      </svg>
    </template>
  </LiveFigure>
</template>
