<script setup lang="ts">
import { withBase } from 'vitepress';
import LabList from './lab-list.vue';
import { data as labs } from './labs.data.ts';
import LiveCluster from './live-cluster.vue';

const tests = labs.reduce((sum, lab) => sum + lab.tests, 0);
const hours = labs.reduce((sum, lab) => sum + lab.hours, 0);
const mutants = labs.reduce((sum, lab) => sum + lab.mutants, 0);
</script>

<template>
  <div class="home">
    <div class="hero">
      <header class="hero-words">
        <h1>Cut the network.<br /><em>See what holds.</em></h1>
        <p class="hero-lead">
          Distributed systems, learned by doing. You write the nodes, in TypeScript. Netsplit runs
          them on a cluster whose network loses, repeats, delays and splits, finds what breaks your
          code, and lets you step through how it came about.
        </p>
        <pre class="hero-start"><code>npm start</code></pre>
        <p class="hero-actions">
          <a class="go" :href="withBase('/guides/student/install.html')"
            >Begin: an hour, a first lab</a
          >
          <a :href="withBase('/labs/')">All labs</a>
          <a :href="withBase('/guides/instructor/')">Teach with it</a>
        </p>
        <p class="hero-hint">
          The cluster is simulated in this page, by the simulator of the labs.
          <span class="by-mouse"
            >Draw a line through it to cut it there. Click a node to crash it.</span
          >
          <span class="by-touch">Tap a node to crash it.</span>
        </p>
      </header>
      <LiveCluster />
    </div>

    <section class="ideas">
      <div>
        <h2>A failure that tells you</h2>
        <p>
          A failing test names nodes, requests and values, and the section of the paper that says
          otherwise. The run is shrunk to the few faults that matter.
          <a :href="withBase('/guides/student/reading-a-failure.html')">Read one</a>
        </p>
      </div>
      <div>
        <h2>The same run, again</h2>
        <p>
          Time is virtual and chance has a seed. A run that failed fails again, event by event, on
          every machine; so you can go back and ask why.
          <a :href="withBase('/guides/student/stepping.html')">Step through one</a>
        </p>
      </div>
      <div>
        <h2>Tests that are tested</h2>
        <p>
          {{ tests }} tests in {{ labs.length }} labs, and {{ mutants }} classic mistakes made on
          purpose: each is caught by the test that names it, or the lab is not done.
          <a :href="withBase('/guides/instructor/')">How that is held</a>
        </p>
      </div>
    </section>

    <section class="home-labs">
      <h2>{{ labs.length }} labs, {{ hours }} hours</h2>
      <p>
        Built on the papers, part by part, each with runs to step through.
        <a :href="withBase('/readings/')">Three paths</a> lead through them and
        <a :href="withBase('/readings/find.html')">the readings</a>.
      </p>
      <LabList />
    </section>
  </div>
</template>
