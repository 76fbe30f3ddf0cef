<!--
  A switch for each countermeasure, with the attacker's measured and predicted odds just before the victim restarts.
  Results are cumulative, in the order in which the switches were turned on.
-->
<script setup lang="ts">
import { countermeasureNames } from '@peerlab/engine/protocols'
import { inUnit } from '@peerlab/ui/figures'
import { beatRunsKey, parameterOf, valueOf, type Player } from '@peerlab/ui/player'
import { computed, inject, shallowReactive, watch } from 'vue'

type Name = (typeof countermeasureNames)[number]
interface Result {
  readonly measured: number
  readonly formula: number
}

const { player } = defineProps<{
  player: Player
  active: boolean
  /** Omits the formula, which the chapter doesn't discuss. */
  isPlain?: boolean
}>()
defineEmits<{ why: [node: number, byKeyboard: boolean] }>()

const hasBeats = inject(beatRunsKey, undefined) !== undefined
const isOn = (name: Name): boolean => valueOf(player, name) === true

/** The enabled countermeasures, in the order in which they were turned on. */
const order = shallowReactive<Name[]>(countermeasureNames.filter(isOn))
/** Results so far, keyed by the set of enabled countermeasures. */
const results = shallowReactive(new Map<string, Result>())
const keyOf = (names: readonly Name[]): string => [...names].sort().join(' ')

watch(
  () => countermeasureNames.filter(isOn),
  (on) => {
    const kept = order.filter((name) => on.includes(name))
    order.splice(0, order.length, ...kept, ...on.filter((name) => !kept.includes(name)))
  },
)

/** The time just before the victim restarts, or the end of the run if it never does. */
const sampleTime = computed(() => {
  const at = parameterOf(player, 'strike')
  return at > 0 ? at - 1 : player.end.value
})

/** Changing any setting other than a countermeasure, such as the seed or network size, invalidates the results. */
const otherSettings = computed(() => {
  const others = Object.entries(player.spec.value.parameters ?? {}).filter(([name]) => !isCountermeasure(name))
  return JSON.stringify([player.spec.value.seed, others])
})
watch(otherSettings, () => results.clear())

watch(
  [player.recording, player.isCurrent],
  () => {
    const recording = player.recording.value
    if (recording === undefined || !player.isCurrent.value) return
    const measured = recording.measureAt('odds', sampleTime.value)
    const formula = recording.measureAt('predicted', sampleTime.value)
    if (measured === null || formula === null) return
    results.set(keyOf(order), { measured, formula })
    // Seek ahead so that the chart next to the switches is visible without playing the run first.
    if (!hasBeats && !player.isPlaying.value) player.seek(sampleTime.value)
  },
  { immediate: true },
)

const rows = computed(() => [
  { name: undefined, label: 'no countermeasures', result: results.get('') },
  ...countermeasureNames.map((name) => {
    const at = order.indexOf(name)
    return {
      name,
      label: player.scenario.value.parameters[name]!.label,
      result: at < 0 ? undefined : results.get(keyOf(order.slice(0, at + 1))),
    }
  }),
])

function isCountermeasure(name: string): name is Name {
  return (countermeasureNames as readonly string[]).includes(name)
}

const share = (value: number): string => inUnit(value, 'share')
</script>

<template>
  <div class="demo-view countermeasures" :class="{ 'is-plain': isPlain }">
    <p v-if="!isPlain" class="head" aria-hidden="true">
      <span><i class="dot" /> measured</span>
      <span><i class="tick" /> formula</span>
    </p>
    <label v-for="{ name, label, result } of rows" :key="label" :class="{ on: result !== undefined }" @keydown.stop>
      <input
        v-if="name"
        class="demo-checkbox"
        type="checkbox"
        role="switch"
        :checked="isOn(name)"
        @change="player.setParameter(name, ($event.target as HTMLInputElement).checked)"
      />
      <span v-else />
      <span>{{ label }}</span>
      <span
        class="scale"
        :role="result && 'img'"
        :aria-label="
          result &&
          `the attacker’s success rate is ${share(result.measured)}, and the formula predicts ${share(result.formula)}`
        "
      >
        <template v-if="result">
          <i class="bar" :style="{ width: `${100 * result.measured}%` }" />
          <i class="dot" :style="{ left: `${100 * result.measured}%` }" />
          <i v-if="!isPlain" class="tick" :style="{ left: `${100 * result.formula}%` }" />
        </template>
      </span>
      <b>{{ result && share(result.measured) }}</b>
    </label>
  </div>
</template>

<style scoped>
.countermeasures {
  display: grid;
  padding: 44px 18px 36px;
  grid-template-rows: 26px repeat(11, 1fr);
  container-type: inline-size;
}
.is-plain {
  padding-block: 4px;
  grid-template-rows: repeat(11, 1fr);
}
.is-plain label:first-child {
  border: 0;
}
.head {
  display: flex;
  gap: 22px;
  padding-left: 436px;
  margin: 0 !important;
  color: var(--soft);
  font-size: 18px !important;
}
label {
  display: grid;
  grid-template-columns: 24px 388px 1fr 56px;
  gap: 12px;
  align-items: center;
  border-top: 1px solid var(--hairline);
  color: var(--soft);
  font-size: 21px;
  line-height: 24px;
}
label.on {
  color: var(--ink);
}
b {
  font-variant-numeric: tabular-nums;
  text-align: right;
}
.scale {
  position: relative;
  height: 16px;
}
.scale i {
  position: absolute;
  top: 50%;
}
.bar {
  left: 0;
  height: 4px;
  margin-top: -2px;
  background: var(--tone-bad);
}
.dot {
  display: inline-block;
  width: 13px;
  height: 13px;
  background: var(--tone-bad);
  transform: rotate(45deg);
}
.scale .dot {
  margin: -6.5px;
}
.tick {
  display: inline-block;
  width: 0;
  height: 18px;
  border-left: 3px dotted var(--ink);
}
.scale .tick {
  margin-top: -9px;
}
@container (max-width: 640px) {
  .head {
    padding-left: 0;
  }
  label {
    font-size: 18px;
    gap: 10px;
    grid-template-columns: auto minmax(0, 1fr) 20% 44px;
    line-height: 20px;
  }
  label > span:first-child {
    width: 24px;
  }
}
</style>
