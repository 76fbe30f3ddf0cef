<!-- The spoken lines of the lecture, beside the slide or below it. A self-paced visitor also gets Back and Next. -->
<script setup lang="ts">
import { useNav } from '@slidev/client'
import { toggleOverview } from '@slidev/client/state/index.ts'
import { computed, useTemplateRef } from 'vue'
import { nextStep, previousStep, useSlideSteps } from '../../../ui/room/clicker.ts'
import { offeredPlans } from '../../../ui/room/offered-plans.ts'
import { isSelfPaced } from '../../../ui/votes/own-guesses.ts'
import { shownSlides } from '../deck/select-slides.ts'
import { useScrollToBeat } from '../deck/use-scroll-to-beat.ts'
import { strings } from '../strings.ts'
import OwnPrediction from './OwnPrediction.vue'
import RunProgress from './RunProgress.vue'
import { useCaptionLines } from './use-caption-lines.ts'
import { useFinishedDemo } from './use-finished-demo.ts'

const deck = useNav()
const { slides, currentSlideNo, hasNext } = deck
/** A projector has all of the presenter's notes, including the private ones. */
const isCaptioned = computed(() => shownSlides[currentSlideNo.value - 1]?.isCaptioned === true)
const notesHtml = computed(
  () => (isCaptioned.value && slides.value[currentSlideNo.value - 1]?.meta.slide.noteHTML) || '',
)
// In a small window, a press first shows the rest of the current lines. It comes before the steps of the lines themselves.
useSlideSteps({
  comesFirst: true,
  next: () => (isSelfPaced.value && isCutOff.value ? { label: strings.captions.more, run: pageDown } : undefined),
})
const { lines, awaitedRun, isReturning } = useCaptionLines(deck, notesHtml)
useFinishedDemo(deck, isReturning)
const { isCutOff, pageDown } = useScrollToBeat(useTemplateRef<HTMLElement>('script'), [
  () => lines.value.length,
  () => awaitedRun.value?.press,
  currentSlideNo,
])

const next = computed(() => nextStep(deck))
const leavesSlide = computed(() => next.value.label === strings.steps.nextSlide)
const ownLabels = [strings.captions.more, strings.captions.skip, strings.captions.continue]
const nextLabel = computed(() => {
  if (leavesSlide.value) return strings.captions.nextSlide
  return ownLabels.includes(next.value.label) ? next.value.label : strings.steps.next
})
const isAtStart = computed(() => currentSlideNo.value === 1 && lines.value.every(({ isCurrent }) => isCurrent))
</script>

<template>
  <aside class="captions" :aria-label="strings.captions.title" :style="{ '--done': currentSlideNo / slides.length }">
    <p class="turn-hint">{{ strings.captions.turnPhone }}</p>
    <div ref="script" class="caption-lines" tabindex="0" aria-live="polite">
      <p
        v-for="({ html, isQuestion, isCurrent }, i) of lines"
        :key="`${currentSlideNo} ${i}`"
        :class="{ 'is-question': isQuestion }"
        :data-state="isCurrent ? 'current' : 'done'"
        v-html="html"
      />
      <p v-if="!isCaptioned" data-state="done">{{ strings.captions.none }}</p>
      <RunProgress v-else-if="awaitedRun" :run="awaitedRun" :labels="strings.captions.wait" data-state="current" />
      <OwnPrediction v-if="isSelfPaced" />
    </div>
    <div v-if="isSelfPaced" class="caption-steps">
      <button type="button" class="caption-place" :title="strings.tools.overview" @click="toggleOverview()">
        <div class="i-carbon:apps" />
        <span>{{ strings.captions.position(currentSlideNo, slides.length) }}</span>
      </button>
      <button type="button" class="theme-button" :disabled="isAtStart" @click="previousStep(deck).run()">
        {{ strings.steps.back }}
      </button>
      <button v-if="hasNext || !leavesSlide" type="button" class="theme-button caption-next" @click="next.run()">
        {{ nextLabel }}
      </button>
      <a v-else-if="offeredPlans.length > 0" class="theme-button caption-next" href="./">{{ strings.start.home }}</a>
    </div>
  </aside>
</template>

<style>
/*
 * The slide shrinks to make room, so that the captions never cover its content. To keep it large, we crop 40 px of its
 * empty margin on each side, which leaves 1200 × 720. On a phone, that fills the screen's height.
 */
@media screen {
  #page-root:has(> .captions) {
    --slidev-slide-container-background: color-mix(in srgb, var(--hairline) 35%, var(--paper));
    grid-template: minmax(0, 1fr) / minmax(0, 1fr) clamp(170px, max(23vw, 100vw - 100dvh * 1200 / 720), 40vw);
    overflow: clip;

    #slide-container {
      width: auto;
      margin-inline: calc(-100% * 40 / 1200);
    }

    .absolute.bottom-0.left-0:has(nav) {
      margin-inline: calc(100% * 40 / 1280);
    }
  }
}

@media (pointer: coarse) {
  #page-root:has(> .captions .caption-steps) {
    /* A demo's buttons would cover its picture all the time, and the captions have their own Next. */
    .hides-controls .beat-buttons {
      display: none;
    }

    /* This makes a link 44 px tall on a phone. Padding on an inline element moves no text. */
    .slidev-layout :is(li, p) > a {
      padding-block: 25px;
      border: 0;
      text-decoration: underline;
    }
  }
}

@media (orientation: portrait) {
  #page-root:has(> .captions) {
    /* Slidev's controls get the strip above the slide. */
    grid-template: calc(min(100vw * 720 / 1200, 55dvh) + 52px) minmax(0, 1fr) / minmax(0, 1fr);

    #slide-content {
      top: calc(50% + 26px);
    }

    .absolute.bottom-0.left-0:has(nav) {
      inset: 0 0 auto;
    }

    nav > div {
      justify-content: space-around;
    }

    /* Only one row fits, so we keep the slide grid, dark mode, captions, and the link to the start page. */
    nav > div > :not([title='Show slide overview'], [title^='Switch to'][title$='theme'], .is-essential) {
      display: none;
    }
  }
}
</style>

<style scoped>
.captions {
  position: relative;
  display: flex;
  container-type: inline-size;
  min-height: 0;
  flex-direction: column;
  background: var(--panel);
  box-shadow: 0 0 0 1px var(--hairline);
  color: var(--ink);
  font: clamp(15px, 1.4vw, 30px) / 1.4 var(--font-text);
}

.turn-hint {
  display: none;
  margin: 0;
  padding: 0.4em 1em;
  border-bottom: 1px solid var(--hairline);
  color: var(--soft);
  font-size: 15px;
  text-align: center;
}

@media (orientation: portrait) {
  .captions {
    font-size: max(17px, 2.4vw);
  }
}

@media (orientation: portrait) and (pointer: coarse) and (max-width: 600px) {
  .turn-hint {
    display: block;
  }
}

.caption-lines {
  min-height: 0;
  flex: 1;
  padding: 1em 1.1em 0.4em;
  overflow-y: auto;
  overflow-wrap: anywhere;
  /* A shadow hints at more lines below. The first layer scrolls with the text, and covers the shadow at the end. */
  background:
    linear-gradient(transparent, var(--panel) 40%) bottom / 100% 48px no-repeat local,
    linear-gradient(transparent, color-mix(in srgb, var(--idle) 55%, transparent)) bottom / 100% 22px no-repeat;
}

.caption-lines[data-tight] {
  line-height: 1.2;
}

p {
  margin: 0 0 0.7em;
}

.is-question {
  padding-left: 0.7em;
  border-left: 4px solid var(--tone-special);
  font-weight: 600;
}

.run-progress {
  font-style: italic;
}

[data-state='done'] {
  border-color: var(--hairline);
  color: color-mix(in srgb, var(--soft) 85%, var(--panel));
}

/* The top edge fills up as the lecture goes on. */
.caption-steps {
  display: flex;
  align-items: center;
  gap: 0.6em;
  padding: 0.7em 0.8em 0.6em;
  background: linear-gradient(90deg, var(--tone-good) calc(var(--done) * 100%), var(--hairline) 0) top / 100% 3px
    no-repeat;
  font-size: 0.88em;
  white-space: nowrap;
}

.caption-place {
  display: grid;
  min-width: 44px;
  min-height: 46px;
  flex: none;
  place-content: center;
  justify-items: center;
  color: var(--soft);
  font-variant-numeric: tabular-nums;
}

.caption-steps .theme-button.theme-button {
  min-height: 46px;
  align-content: center;
  padding: 0 0.8em;
  border-radius: 10px;
  font-size: inherit;
  text-align: center;
  touch-action: manipulation;
}

.caption-steps .theme-button.theme-button:not(.caption-next) {
  background: none;
  color: var(--ink);
}

.caption-steps .theme-button.caption-next {
  min-width: 0;
  flex: 1;
  background: var(--ink);
  color: var(--paper);
}

.theme-button:disabled {
  opacity: 0.4;
}

@container (width < 270px) {
  .caption-lines {
    padding: 0.6em 0.6em 0.2em;
  }

  .caption-steps {
    gap: 0.3em;
    padding: 0.6em 0.3em 0.4em;
  }

  .caption-steps .theme-button.theme-button {
    padding: 0 0.35em;
    line-height: 1.1;
    white-space: normal;
  }
}
</style>
