<script setup lang="ts">
import { crashLeader, cutOffLeader, restartAll } from '../demo/story.ts';
import { labelOf } from '../demo/describe-changes.ts';
import { useLiveCluster } from './live-cluster.ts';
import { useLoading } from './loading.ts';

const { picture, fingerprint, isCut, isOneDown, isPlaying, play, pause, act, again, stroke } =
  useLiveCluster();
const { drawn } = stroke;
const isLoading = useLoading();
</script>

<template>
  <section class="live" aria-label="A cluster of five nodes, simulated in this page">
    <svg
      ref="scene"
      class="live-scene"
      viewBox="-260 -212 520 404"
      @pointerdown="stroke.begin"
      @pointermove="stroke.draw"
      @pointerup="stroke.end"
      @pointerleave="stroke.end"
    >
      <rect class="live-ground" x="-260" y="-212" width="520" height="404" />
      <line
        v-for="link in picture.links"
        :key="link.key"
        class="live-link"
        :class="{ cut: link.isCut }"
        :x1="link.one.x"
        :y1="link.one.y"
        :x2="link.two.x"
        :y2="link.two.y"
      />
      <path v-if="picture.cut" class="live-cut" :d="picture.cut" />
      <g
        v-for="dot in picture.dots"
        :key="dot.key"
        class="live-dot"
        :class="dot.isLost ? 'lost' : dot.kind"
      >
        <template v-if="dot.isLost">
          <path :d="`M${dot.at.x - 5} ${dot.at.y - 5}l10 10m0 -10l-10 10`" />
        </template>
        <template v-else>
          <line :x1="dot.tail.x" :y1="dot.tail.y" :x2="dot.at.x" :y2="dot.at.y" />
          <circle :cx="dot.at.x" :cy="dot.at.y" r="4.5" />
        </template>
      </g>
      <g
        v-for="member in picture.members"
        :key="member.id"
        class="live-node"
        :class="[
          member.isUp ? member.status : 'down',
          { behind: member.settled < picture.snapshot.settled - 1 },
        ]"
        :transform="`translate(${member.at.x.toFixed(2)} ${member.at.y.toFixed(2)})`"
        role="button"
        tabindex="0"
        :aria-disabled="isLoading"
        :aria-label="labelOf(member)"
        @pointerdown.stop
        @click="act((cluster) => cluster.crashOrRestart(member.id))"
        @keydown.enter.prevent="act((cluster) => cluster.crashOrRestart(member.id))"
        @keydown.space.prevent="act((cluster) => cluster.crashOrRestart(member.id))"
      >
        <circle class="halo" r="43" />
        <circle class="body" r="34" />
        <!-- Spaces separate the words for screen readers. -->
        <text class="name" y="-15">{{ member.id }}</text>
        {{ ' ' }}
        <text v-if="member.isUp" class="count" y="6">{{ member.count }}</text>
        <path v-else class="gone" d="M-6 -7l12 12m0 -12l-12 12" />
        {{ ' ' }}
        <text class="role" y="21">{{ member.isUp ? `epoch ${member.epoch}` : 'down' }}</text>
      </g>
      <line
        v-if="drawn"
        class="live-stroke"
        :x1="drawn.from.x"
        :y1="drawn.from.y"
        :x2="drawn.to.x"
        :y2="drawn.to.y"
      />
    </svg>
    <canvas ref="strip" class="live-strip" aria-hidden="true" />
    <div class="live-controls">
      <button
        v-if="isCut"
        type="button"
        :disabled="isLoading"
        class="main"
        @click="act((cluster) => cluster.heal())"
      >
        Heal it
      </button>
      <button v-else type="button" :disabled="isLoading" class="main" @click="act(cutOffLeader)">
        Cut it
      </button>
      <button v-if="isOneDown" type="button" :disabled="isLoading" @click="act(restartAll)">
        Restart
      </button>
      <button v-else type="button" :disabled="isLoading" @click="act(crashLeader)">
        Crash the leader
      </button>
      <button type="button" :disabled="isLoading" @click="isPlaying ? pause() : play()">
        {{ isPlaying ? 'Pause' : 'Play' }}
      </button>
      <button type="button" :disabled="isLoading" @click="again">From the start</button>
    </div>
    <ol class="live-told" aria-live="polite">
      <li v-for="sentence in picture.sentences" :key="sentence.id">{{ sentence.text }}</li>
    </ol>
    <p class="live-facts">
      <span>settled <b>{{ picture.snapshot.settled }}</b></span>
      <span>virtual time <b>{{ picture.snapshot.nowMs.toFixed(0) }} ms</b></span>
      <span>event <b>{{ picture.snapshot.events }}</b></span>
      <span class="wide-only">fingerprint <b>{{ fingerprint }}</b></span>
    </p>
  </section>
</template>
