<!-- The lab's last step, which checks every task that has no result yet. The slot has the search. -->
<script setup lang="ts">
import { computedAsync, createReusableTemplate } from '@vueuse/core'
import { computed, ref, watch } from 'vue'
import { describeScoreSeed } from '../../../course/labs/incident-seed.ts'
import { labPredictions } from '../../../ui/labs/code/lab-predictions.ts'
import { labs } from '../../../ui/labs/code/labs.ts'
import type { LoadedLab } from '../loading/load-lab.ts'
import { allFiles } from '../../../ui/labs/code/work.ts'
import type { TaskCheck } from '../checks/use-task-check.ts'
import CodeText from '../CodeText.vue'
import { sentenceOf } from '../failure/failure.ts'
import { describeMissing, downloadLab, relatedLabs } from '../files.ts'
import { postmortemOf } from '../picture/scene-of.ts'
import type { Picture } from '../picture/use-picture.ts'
import PostmortemView from '../PostmortemView.vue'
import SettledPredictions from '../predictions/SettledPredictions.vue'
import { linkTo, passesCore } from '../steps/steps.ts'
import { strings } from '../strings.ts'
import type { Drawer } from '../use-drawer.ts'
import type { LabSharing } from '../use-lab-sharing.ts'
import type { LabWork } from '../use-work.ts'
import LabResults from './LabResults.vue'
import NextSteps from './NextSteps.vue'
import ResultSummary from './ResultSummary.vue'
import SubmitForm from './SubmitForm.vue'

const { lab, labWork, checks, sharing } = defineProps<{
  lab: LoadedLab
  labWork: LabWork
  checks: TaskCheck
  sharing: LabSharing
  picture: Picture
  drawer: Drawer
  hasQuiz?: boolean | undefined
}>()

const { work, code, digest, results, outdated, compileProblem } = labWork
const { isCompiling, isRunning, isOutdated, current, failure } = checks
const isChecking = computed(() => isCompiling.value || isRunning.value)

/** Each version of the code gets one attempt, so that a checker that can't start isn't retried forever. */
let attemptedDigest: string | undefined
watch(
  [digest, isChecking],
  () => {
    if (isChecking.value || results.value.unchecked.length === 0 || attemptedDigest === digest.value) return
    attemptedDigest = digest.value
    void checks.checkRest()
  },
  { immediate: true },
)

const challenge = labs.find(({ challengeOf }) => challengeOf === lab.id)
const openTask = computed(() => lab.tasks.findIndex(({ id }) => results.value.failed.includes(id)))
const isCoreDone = computed(() =>
  passesCore(
    lab,
    work.value.passed.filter((id) => !results.value.failed.includes(id)),
  ),
)
/** Leaves out a failure of earlier code, and that of a remaining stretch task, which its own step explains. */
const trouble = computed(() => {
  const isStretch = lab.tasks.some(({ id, tier }) => id === failure.value?.task && tier === 'stretch')
  if (!failure.value || isOutdated.value || (isCoreDone.value && isStretch)) return compileProblem.value
  return `${failure.value.heading}. ${sentenceOf(failure.value)}`
})
const seedNote = computed(
  () => lab.assignsSeed && results.value.passed.length > 0 && describeScoreSeed(work.value.files[lab.files[0]!]!),
)
const canSubmit = computed(() => sharing.reporter.value !== undefined && relatedLabs(lab).some(({ graded }) => graded))
const missingNote = computedAsync(() => describeMissing(lab.id, allFiles(work.value)))
const [DefineStanding, Standing] = createReusableTemplate()
const postmortem = postmortemOf(lab)
const revealed = ref<readonly string[]>([])
/** The run's numbers could give away the answer to such a prediction. */
const hasOpenPrediction = computed(() =>
  labPredictions(lab.id).some(({ id }) => work.value.guesses?.[id] === undefined && !revealed.value.includes(id)),
)
</script>

<template>
  <div class="results-step" tabindex="-1">
    <DefineStanding>
      <div class="standing">
        <ResultSummary v-bind="{ lab, outdated }" :passed="work.passed" :unchecked="results.unchecked" />
        <span v-if="isChecking" class="soft">{{ strings.checks.working(current) }}</span>
        <button
          v-else-if="results.passed.length < lab.tasks.length"
          type="button"
          class="text-link"
          @click="checks.checkRest()"
        >
          {{ strings.results.checkAgain }}
        </button>
        <button type="button" class="text-link" @click="downloadLab(lab, work)">
          {{ canSubmit ? strings.submit.copy : strings.results.download }}
        </button>
      </div>
      <p class="soft note">{{ [strings.results.hiddenTests, seedNote].filter(Boolean).join(' ') }}</p>
      <p v-if="missingNote" class="trouble">{{ missingNote }}</p>
    </DefineStanding>
    <p v-if="trouble" class="trouble" role="alert"><CodeText :text="trouble" /></p>
    <SubmitForm v-if="canSubmit" :class="{ remaining: !isCoreDone }" v-bind="{ lab, work, sharing }" />
    <LabResults
      v-if="isCoreDone"
      v-bind="{ lab, picture, code }"
      :hides-numbers="hasOpenPrediction"
      @debug="drawer.debug"
    >
      <template #summary>
        <Standing />
      </template>
      <template v-if="labPredictions(lab.id).length > 0" #predictions>
        <SettledPredictions v-model:revealed="revealed" :lab="lab.id" :lab-work="labWork" @see="drawer.play" />
      </template>
      <slot />
      <NextSteps :lab="lab" />
      <p class="links">
        <button v-if="hasQuiz" type="button" class="text-link" @click="drawer.open('questions')">
          {{ strings.results.questions }}
        </button>
        <a v-if="openTask >= 0" class="text-link" :href="linkTo(lab, openTask)">{{ strings.results.stretch }}</a>
        <a v-if="challenge" class="text-link" :href="`#${challenge.id}`">{{ strings.challenge }}</a>
        <button v-if="lab.text.outro" type="button" class="text-link" @click="drawer.open('explore')">
          {{ strings.drawers.explore }}
        </button>
      </p>
    </LabResults>
    <div v-else class="remaining">
      <Standing />
      <h2>{{ strings.results.notYet }}</h2>
      <ul>
        <template v-for="({ id, title, tier }, i) of lab.tasks" :key="id">
          <li v-if="tier !== 'stretch' && !results.passed.includes(id)">
            <a :href="linkTo(lab, i)">{{ title }}</a>
            <span class="soft">{{
              ` (${strings.steps.status[results.failed.includes(id) ? 'failed' : 'open']})`
            }}</span>
          </li>
        </template>
      </ul>
      <p class="links">
        <button v-if="lab.text.outro" type="button" class="text-link" @click="drawer.open('explore')">
          {{ strings.drawers.explore }}
        </button>
      </p>
      <PostmortemView v-if="postmortem" :postmortem="postmortem" :is-solved="false" />
    </div>
  </div>
</template>

<style scoped>
.results-step {
  overflow: auto;
  outline: none;
}
.links,
.standing {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 4px 16px;
}
.standing {
  font-size: 15px;
}
.links {
  margin: 10px 0 4px;
}
.note {
  margin: 0;
  font-size: 14px;
}
.remaining {
  max-width: 720px;
  margin: auto;
}
/* The picture gives up the form's height, so that it stays in view. */
.results-step:has(> .submit-form) {
  display: flex;
  flex-direction: column;
}
.results-step > .submit-form ~ * {
  min-height: auto;
  flex: 1 0 auto;
  margin-top: 12px;
}
.results-step:has(> .submit-form) > .remaining {
  box-sizing: border-box;
  width: 100%;
  margin-bottom: 0;
}
.submit-form.remaining {
  margin-top: 0;
}
li {
  margin: 8px 0;
}
</style>
