// Right code may miss an `eventually` goal because of the exploration's own limits. The report must say so.
import { Node, type NodeId } from '@netsplit/simulator';
import { expect, test } from 'vitest';
import { clusterExploration, type Exploration, runTests, subjectOf } from '../src/index.ts';

/** Repeats its greeting until it has heard one. */
class Greeter extends Node<string> {
  hasHeard = false;

  override onStart(): void {
    this.broadcast('hello');
    this.setTimer('retry', 5);
  }

  override onTimer(): void {
    if (!this.hasHeard) this.onStart();
  }

  override onMessage(from: NodeId, message: string): void {
    this.hasHeard = true;
    if (message === 'hello') this.send(from, 'welcome');
  }
}

class GreetsOnce extends Greeter {
  override onTimer(): void {}
}

class WaitsForEver extends Greeter {
  override onTimer(): void {
    this.setTimer('retry', 5);
  }
}

/** Its timer changes a field, so its runs end in a loop. */
class CountsForEver extends Greeter {
  isOdd = false;

  override onTimer(): void {
    this.isOdd = !this.isOdd;
    this.setTimer('retry', 5);
  }
}

async function failureOf(node: typeof Greeter, more: Partial<Exploration>) {
  const exploration = clusterExploration({
    title: 'a hears b',
    violates: 'a greeting arrives',
    explore: {
      nodes: { a: 'node', b: 'node' },
      messages: 3,
      properties: [
        {
          kind: 'eventually',
          name: 'a has heard',
          holds: ({ nodes }) => nodes['a']?.fields['hasHeard'] === true,
        },
      ],
      ...more,
    },
  });
  const [result] = await runTests({ tests: [exploration], subject: subjectOf({ node }) });
  return result?.failure;
}

test('a run that has used up its timers names that limit', async () => {
  const failure = await failureOf(Greeter, { timers: 1, faults: { drops: 3 } });
  expect(failure?.advice).toMatch(/^a's timer retry is still set.*"timers" is 1/);
});

test('a loop in which the network stays split says so', async () => {
  const failure = await failureOf(Greeter, { faults: { partitions: [[['a'], ['b']]] } });
  expect(failure?.advice).toMatch(/^The network stays split/);
});

test.each([
  ['has no timer left', GreetsOnce, 5],
  ['has a timer without a limit', WaitsForEver, undefined],
  ['loops in a whole network', CountsForEver, undefined],
])('code that does not retry, and %s, gets no such excuse', async (_, node, timers) => {
  const failure = await failureOf(node, { timers, faults: { drops: 2 } });
  expect(failure?.violation.sentence).toContain('a has heard');
  expect(failure?.text).not.toMatch(/may not fire|stays split/);
});

test.each([2, undefined])('a timer that does nothing is named, with timers: %s', async (timers) => {
  const failure = await failureOf(WaitsForEver, { timers, faults: { drops: 2 } });
  // A timer that waits for a deadline looks the same.
  expect(failure?.advice).toMatch(/If it waits for a deadline, the code may be right/);
  expect(failure?.advice).toMatch(
    /^a's timer retry is still set, but nothing changes when it fires/,
  );
});

test('a timer that "allows" holds back is not said to do nothing', async () => {
  const allows: Exploration['allows'] = ({ kind }) => kind !== 'timer';
  const failure = await failureOf(Greeter, { timers: 0, faults: { drops: 2 }, allows });
  expect(failure?.advice).toMatch(/is still set, and may not fire/);
});

test('a count in place of the partitions is refused with an example', async () => {
  const failure = await failureOf(Greeter, { faults: { partitions: 1 as never } });
  expect(failure?.violation.sentence).toContain("partitions: [[['a'], ['b', 'c']]]");
});
