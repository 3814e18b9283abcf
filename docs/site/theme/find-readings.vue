<script setup lang="ts">
import { labsOf } from './find.ts';
import { useFind } from './find-readings.ts';
import { data } from './works.data.ts';
import { useLoading } from './loading.ts';

const { asked, shown } = useFind(data);
const labs = labsOf(data.works);
const LEVELS = ['beginner', 'intermediate', 'advanced'];
const isLoading = useLoading();
</script>

<template>
  <form class="find" role="search" @submit.prevent>
    <label class="find-words">
      <span>Words of a title, an author, a year, a subject</span>
      <input
        v-model="asked.words"
        :disabled="isLoading"
        type="search"
        placeholder="lamport clocks"
        autocomplete="off"
      />
    </label>
    <label>
      <span>Topic</span>
      <select v-model="asked.topic" :disabled="isLoading">
        <option value="">any</option>
        <option v-for="topic in data.topics" :key="topic.id" :value="topic.id">
          {{ topic.title }}
        </option>
      </select>
    </label>
    <label>
      <span>Level</span>
      <select v-model="asked.level" :disabled="isLoading">
        <option value="">any</option>
        <option v-for="level in LEVELS" :key="level" :value="level">{{ level }}</option>
      </select>
    </label>
    <label>
      <span>Lab</span>
      <select v-model="asked.lab" :disabled="isLoading">
        <option value="">any</option>
        <option v-for="lab in labs" :key="lab" :value="lab">{{ lab }}</option>
      </select>
    </label>
  </form>
  <p class="find-count" role="status">
    {{ shown.length }} of {{ data.works.length }} works<template v-if="shown.length === 0"
      >: take a word away, or a choice</template
    >
  </p>
  <ol class="works">
    <li v-for="work in shown" :id="work.id" :key="work.id">
      <p class="work-title">
        <a v-if="work.url" :href="work.url" rel="noreferrer">{{ work.title }}</a>
        <template v-else>{{ work.title }}</template>
      </p>
      <p class="work-by">
        {{
          [work.authors.join(', '), work.year, work.kind, work.level].filter(Boolean).join(' · ')
        }}
      </p>
      <p class="work-why">{{ work.why }}</p>
      <p v-if="work.places.length > 0" class="work-labs">
        <a v-for="place in work.places" :key="place.lab" :href="place.href">{{ place.text }}</a>
      </p>
    </li>
  </ol>
</template>
