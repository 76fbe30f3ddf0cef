<!-- Plots how often two replicas and an 8-of-16 code are unreadable, at a share of offline disks that the reader picks. -->
<script setup lang="ts">
import { ref } from 'vue'
import FigureSlider from '../../../../../ui/figures/FigureSlider.vue'
import BreakEvenChart from '../../../../14-storage/components/BreakEvenChart.vue'

const percent = ref(20)
</script>

<template>
  <BreakEvenChart :offline="percent / 100" />
  <FigureSlider v-model="percent" label="Disks offline" :max="100" :step="0.5" :text="`${percent}%`" />
</template>
