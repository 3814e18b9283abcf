import { clusterExploration, type LabTest, logSearch } from '@netsplit/harness';
import { expect, onTestFinished, test } from 'vitest';
import { canJail } from './can-jail.ts';
import { labOf, TwoHosts } from './two-hosts.ts';

/** Each report of this node has 50,000 characters. It answers at once, and its timer runs `onTimer`. */
const prober = (onTimer: string): string => `
import { Node } from '@netsplit/simulator/node';
export const called = (): number => 0;
export class Prober extends Node<number | string, null, null> {
  text = 'x'.repeat(50_000);
  seen: number[] = [];
  firings = 0;
  override onStart(): void {
    for (let at = 0; at < 40; at++) this.send(this.id, at);
    this.setTimer('tick', 1);
  }
  override onMessage(): void {}
  override onRequest(id: string): void { this.respond(id, null); }
  override onTimer(): void { this.setTimer('tick', 1); ${onTimer} }
}`;

const ABOUT = {
  id: 'A1',
  title: 'a search',
  reading: { work: 'schneider-1990', section: '1' },
  guide: '',
  violates: 'nothing',
};

const onLog = logSearch({
  ...ABOUT,
  scene: {
    nodes: { p1: 'prober' },
    log: 'l1',
    changes: [],
    commands: [{ node: 'p1', request: null }],
    stages: [{ changes: 0, answers: 0, states: 100 }],
    wrong: () => undefined,
  },
});

/** Runs a search in a jail with a limit of 1 MiB, and returns why the jail ended, if it did. */
async function endOf(search: LabTest, onTimer: string): Promise<string | undefined> {
  const { labDir, clear } = labOf(prober(onTimer));
  onTestFinished(clear);
  const hosts = await TwoHosts.of(labDir, 'src', { clusterMiB: 1 });
  onTestFinished(() => hosts.close());
  const run = search.run(hosts.jailed.subject, { seed: 1, runs: 1, shrink: false });
  await run.catch((error: unknown) => {
    if (hosts.jailed.ended === undefined) throw error;
  });
  return hosts.jailed.ended?.why;
}

test.skipIf(!canJail)('events that a search does not keep are no flood', async () => {
  expect(await endOf(onLog, '')).toBeUndefined();
});

test.skipIf(!canJail)('states that a search keeps are a flood', async () => {
  const exploration = clusterExploration({
    ...ABOUT,
    explore: { nodes: { p1: 'prober' }, properties: [], states: 100 },
  });
  expect(await endOf(exploration, 'this.seen.push(0);')).toBe('flood');
});

test.skipIf(!canJail)('large events are a flood, even if a search does not keep them', async () => {
  const onTimer = "this.firings += 1; this.send(this.id, 'x'.repeat(400_000));";
  expect(await endOf(onLog, onTimer)).toBe('flood');
});
