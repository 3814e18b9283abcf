import { Node, type NodeId } from '@netsplit/simulator/node';
import { expect, onTestFinished, test, vi } from 'vitest';
import { labTest, runTests, subjectOf } from '../src/index.ts';

interface Vote {
  readonly kind: 'vote';
  readonly round: number;
}

const LAB: { readonly lab?: string } = { lab: 'a-lab' };

/** Four nodes answer each vote with a broadcast, for a few rounds. The clock is a mock, on which each handler takes `handlerMs`. */
async function resultOf(
  roundOf: (votes: number) => number,
  {
    handlerMs = 4,
    about = LAB,
    wallMs = 120_000,
    lossProbability = 0,
    rounds = 8,
    requests = 0,
    recordedMs = 0,
  } = {},
) {
  let realMs = 0;
  let votes = 0;
  let runs = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => realMs);
  onTestFinished(() => clock.mockRestore());
  class Voter extends Node<Vote> {
    override onStart(): void {
      if (this.id === 'n1') this.broadcast({ kind: 'vote', round: 0 });
      if (lossProbability > 0) this.setTimer('again', 1);
    }
    override onTimer(): void {
      realMs += handlerMs;
      this.broadcast({ kind: 'vote', round: 0 });
      this.setTimer('again', 0.001);
    }
    override onMessage(_: NodeId): void {
      realMs += runs > 1 ? recordedMs : handlerMs;
      this.broadcast({ kind: 'vote', round: roundOf(++votes) });
    }
  }
  const nodes = { n1: 'voter', n2: 'voter', n3: 'voter', n4: 'voter' };
  const voting = labTest({
    id: 'A1',
    title: 'the nodes vote',
    reading: { work: 'waldo-1994', section: '4.3' },
    run: async (subject) => {
      runs += 1;
      const cluster = subject.cluster({ nodes, wallMs, network: { delayMs: 1, lossProbability } });
      for (let count = 0; count < requests; count++) cluster.request('n1', count, { atMs: 1000 });
      await cluster.runFor(rounds);
      cluster.expect(recordedMs === 0, 'the votes decide nothing');
    },
  });
  const subject = subjectOf({ voter: Voter }, about);
  const [result] = await runTests({ tests: [voting], subject, twice: false });
  return result;
}

const same = () => 0;
const counting = (votes: number) => votes;

test('a slow storm of copies ends after seconds, and the failure names the message', async () => {
  const { failure } = (await resultOf(same)) ?? {};
  expect(failure?.violation.sentence).toMatch(
    /^the run was stopped after event #1\d{3},.* are copies\. At #\d+, n\d got vote once more, and sent 3 messages: vote$/,
  );
  expect(failure?.advice).toMatch(/^A node acts on each copy of vote as if it were new/);
});

test('a short storm is not stopped', async () => {
  expect(await resultOf(same, { handlerMs: 0.4 })).toMatchObject({ status: 'passed' });
});

test('a storm of quick events is not stopped', async () => {
  expect(await resultOf(same, { handlerMs: 0.2, rounds: 9.5 })).toMatchObject({ status: 'passed' });
});

test('a slow burst of different messages is not stopped', async () => {
  expect(await resultOf(counting)).toMatchObject({ status: 'passed' });
});

test('outside a lab, a storm is not stopped', async () => {
  expect(await resultOf(same, { about: {} })).toMatchObject({ status: 'passed' });
});

test('a run that is out of time does not take lost messages for a storm', async () => {
  const { failure } = (await resultOf(same, { wallMs: 8000, lossProbability: 1 })) ?? {};
  expect(failure?.violation.sentence).toMatch(/limit of 8000 ms of real time.* virtual time$/);
});

test('a run that is out of time does not take waiting requests for a storm', async () => {
  const { failure } = (await resultOf(same, { wallMs: 100, requests: 2000 })) ?? {};
  expect(failure?.violation.sentence).toMatch(/limit of 100 ms of real time.* virtual time$/);
});

test('a slow burst with a few copies of each message is not stopped', async () => {
  expect(await resultOf((votes) => Math.floor(votes / 8))).toMatchObject({ status: 'passed' });
});

test('the slower run that records a failure is not stopped', async () => {
  const { failure } = (await resultOf(same, { handlerMs: 0.1, recordedMs: 4 })) ?? {};
  expect(failure?.violation.sentence).toBe('the votes decide nothing');
  expect(JSON.stringify(failure)).not.toContain('did not reproduce');
});
