<!-- Shows the reader's progress from this browser and the local CLI, with export, import, and print buttons. -->
<script setup lang="ts">
import { ref } from 'vue'
import LabMark from '../../../ui/labs/LabMark.vue'
import { downloadFile } from '../../../ui/page/download-file.ts'
import { labAddress, moduleAddress } from '../addresses.ts'
import { exportRecord } from './progress-file.ts'
import { strings } from '../strings.ts'
import { isChallengeId } from '../../../course/labs/challenges.ts'
import { useProgressRecord } from './use-progress-record.ts'

const input = ref<HTMLInputElement>()
const { errorMessage, importMessages, rows, answers, load } = useProgressRecord(input)

const today = new Date().toLocaleDateString('en', { dateStyle: 'long' })

const save = (): void => downloadFile('peerlab-progress.json', exportRecord(), 'application/json')
const print = (): void => globalThis.print()
</script>

<template>
  <main class="course-page">
    <h1>{{ strings.record.title }}</h1>
    <p>
      <span>{{ strings.record.answers(answers.filter(Boolean).length, answers.length) }}</span> <span>{{ today }}</span>
    </p>
    <table>
      <thead>
        <tr>
          <th>{{ strings.chapters }}</th>
          <th>{{ strings.record.read }}</th>
          <th class="labs">{{ strings.record.labs }}</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="row of rows" :key="row.id">
          <td>
            <a v-if="row.read" :href="moduleAddress(row.id)">{{ row.title }}</a>
            <span v-else>{{ row.title }}</span>
          </td>
          <td class="read">{{ row.read }}</td>
          <td class="labs">
            <p v-for="lab of row.labs" :key="lab.id">
              <a :href="labAddress(lab.id)">{{ lab.title }}</a>
              <LabMark :progress="lab.progress" :is-challenge="isChallengeId(lab.id)" is-roomy />
            </p>
          </td>
        </tr>
      </tbody>
    </table>
    <div class="buttons">
      <button type="button" class="button" @click="save">{{ strings.record.save }}</button>
      <button type="button" class="button" @click="input?.click()">{{ strings.record.load }}</button>
      <input ref="input" type="file" accept=".json" hidden :aria-label="strings.record.load" @change="load" />
      <button type="button" class="button" @click="print">{{ strings.record.print }}</button>
    </div>
    <p v-if="errorMessage" role="alert">{{ errorMessage }}</p>
    <div role="status">
      <p v-for="message of importMessages" :key="message">{{ message }}</p>
    </div>
    <p class="soft">{{ strings.record.where }}</p>
  </main>
</template>

<style scoped>
td p {
  display: flex;
  flex-wrap: wrap;
  gap: 4px 20px;
  margin: 0 0 6px;
}
.read {
  white-space: nowrap;
}
.buttons {
  display: flex;
  flex-wrap: wrap;
  gap: 12px;
  margin-top: 24px;
}
/* Three columns don't fit on a phone, so each chapter's labs go below its title. */
@media screen and (max-width: 600px) {
  table {
    width: 100%;
  }
  tr {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
  }
  :is(th, td):not(:first-child) {
    padding-right: 0;
  }
  td:first-child {
    font-weight: 700;
  }
  th.labs {
    display: none;
  }
  td.labs {
    padding-top: 0;
    border-top: 0;
    grid-column: 1 / -1;
  }
}
@media print {
  .buttons {
    display: none;
  }
}
</style>
