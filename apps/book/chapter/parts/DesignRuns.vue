<!-- The final lab's demo has its own player, which runs the reader's code and therefore has no still. -->
<script setup lang="ts">
import { useMounted } from '@vueuse/core'
import DesignRuns from '../../../../slides/15-futures/components/DesignRuns.vue'
import OnlineAddress from '../../stills/OnlineAddress.vue'

const isMounted = useMounted()
</script>

<template>
  <div class="demo-slide needs-script"><DesignRuns v-if="isMounted" /></div>
  <OnlineAddress />
</template>
