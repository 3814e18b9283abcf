<script setup lang="ts">
import { useLabStage } from './lab-stage.ts';
import TraceFrame from './trace-frame.vue';
import { useLoading } from './loading.ts';

const props = defineProps<{ lab: string }>();
const { lab, chosen, scenario, src, at, choose, show } = useLabStage(() => props.lab);
const isLoading = useLoading();
</script>

<template>
  <section v-if="lab && scenario" ref="stage" class="stage" aria-label="Scenarios to step through">
    <span
      v-for="{ id } in lab.scenarios"
      :id="`step-${id}`"
      :key="id"
      class="stage-anchor"
      aria-hidden="true"
    />
    <header class="stage-head">
      <p class="stage-facts">
        <b>{{ lab.hours }} hours</b> · {{ lab.parts.length }} parts · {{ lab.tests }} tests ·
        {{ lab.scenarios.length }} scenarios to step through, here, on the reference
      </p>
      <div class="stage-choice" role="group" aria-label="Scenario">
        <button
          v-for="(one, index) in lab.scenarios"
          :key="one.id"
          type="button"
          :disabled="isLoading"
          :aria-pressed="index === chosen"
          @click="choose(index)"
        >
          {{ one.id }}
        </button>
      </div>
      <p class="stage-title">
        <b>{{ scenario.title }}</b> <span>{{ scenario.events }} events</span>
      </p>
    </header>
    <div class="stage-run">
      <TraceFrame :src="src" :at="at" :name="scenario.title" />
    </div>
    <ol class="stage-story">
      <li v-for="(told, index) in scenario.story" :key="index">
        <button
          v-if="told.event !== undefined"
          type="button"
          :disabled="isLoading"
          :aria-pressed="at === told.event"
          @click="show(told.event)"
        >
          <span class="stage-event">#{{ told.event }}</span> {{ told.say }}
        </button>
        <p v-else>{{ told.say }}</p>
      </li>
    </ol>
  </section>
</template>
