// A program whose test fails only in the threads that search seeds.
import { isMainThread } from 'node:worker_threads';
import { clusterProperty, runTestProgram, scene, subjectOf } from '@netsplit/harness';
import { Node } from '@netsplit/simulator/node';

class Idle extends Node<never> {}

const test = clusterProperty({
  title: 'it is the main thread',
  violates: 'it is the main thread',
  scene: scene({ nodes: { idle: 1 }, withinMs: 10, faults: [] }),
  check: (cluster) => cluster.expect(isMainThread, 'it is another thread'),
});

await runTestProgram({ tests: [test], subject: subjectOf({ idle: Idle }) });
