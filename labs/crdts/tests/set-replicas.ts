// The tests that replicas of a set pass, whether they send states (part B) or deltas (part C).

import { invariant, labTest, type LabTest, type TestDescription } from '@netsplit/harness';
import type { Crdts } from '../contract.ts';
import { convergence, everyRun } from './convergence.ts';
import { expectPassedOn } from './passed-on.ts';
import { ask, reboot, replicas, shownBy } from './replicas.ts';
import { causalConsistency, updatesAreLocal, wrongSet } from './rules.ts';
import { add, remove, setUpdates, told } from './specifications.ts';
import { ACKNOWLEDGED_TOO_EARLY } from './causes/unheard.ts';

type Role = 'set' | 'delta';

const LARGEST_MESSAGE = 100_000;

/** A state that doubles in each round still has the right value, and its test would run for minutes. */
const boundedMessages = invariant<Crdts>(
  'a message of a set has at most 100,000 characters',
  (report) => (act) => {
    const size = act.kind === 'sent' ? JSON.stringify(act.message).length : 0;
    if (size > LARGEST_MESSAGE) report(`${act.node} sent a message of ${size} characters`);
  },
  {
    advice:
      'The state or the buffer grows with each round of gossip. If both sides of a merge have a dot, keep it once.',
  },
);

export const setRules = [updatesAreLocal, causalConsistency, boundedMessages];

const SAVE_THE_CONTEXT =
  'Write and sync the causal context with the elements, and read it in onStart. Without it, a replica forgets its removes, and uses a dot again.';

function pairOf(role: Role): readonly [string, string] {
  return role === 'set' ? ['s1', 's2'] : ['d1', 'd2'];
}

export function addWinsAcrossACut(role: Role, description: TestDescription): LabTest {
  const [one, other] = pairOf(role);
  const typeTest = role === 'set' ? 'B3' : 'C1';
  const ifNotSent =
    role === 'set'
      ? ''
      : ` The number of a message counts the deltas of its sender: do not compare it with your own number to skip a merge. If no message carries the remove, it counts as acknowledged too early. ${ACKNOWLEDGED_TOO_EARLY}`;
  return labTest<Crdts>({
    ...description,
    run: async (subject) => {
      const cluster = replicas(subject, { [role]: 2 }, setRules);
      await ask(cluster, one, add('milk'));
      await ask(cluster, one, add('tea'));
      await expectPassedOn(cluster, {
        writer: one,
        value: ['milk', 'tea'],
        story: `${one} added both`,
        advice: () =>
          `Check that the messages of ${one} carry both adds, that a replica merges them into its state (${typeTest}), and that it outputs \`shows\` after the merge.`,
      });
      await ask(cluster, other, remove('tea'));
      await expectPassedOn(cluster, {
        writer: other,
        value: ['milk'],
        story: `${other} removed tea`,
        advice: (_node, shown) =>
          shown.includes('tea')
            ? `A remove has no new dot, and is news all the same: send it, and merge it. Output \`shows\` after that merge, too. The merge drops a dot that the other side has seen and no longer has (${typeTest}).${ifNotSent}`
            : `The remove of tea must cancel only the dot of tea. Check which dots the message of ${other} has in its context, and which of them it still has (${typeTest}).`,
      });
      cluster.partition([one], [other]);
      await ask(cluster, one, add('milk'));
      await ask(cluster, other, remove('milk'));
      await cluster.runFor(5000);
      cluster.heal();
      await expectPassedOn(cluster, {
        writer: one,
        value: ['milk'],
        story: `${other} removed milk, but had not seen the second add of ${one}`,
        advice: (node) =>
          node === one
            ? `Every add gets a new dot, even if the element is there. A remove cancels only the dots that its replica has seen (${typeTest}).`
            : `${one} has the right value. Check that its messages after the partition carry the new dot of milk, and that ${other} merges them and shows the result.`,
      });
      cluster.partition([one], [other]);
      await ask(cluster, one, remove('milk'));
      await reboot(cluster, one);
      const restarted = shownBy(cluster, one);
      cluster.expect(
        told(restarted?.data?.value) === told([]),
        `${one} shows ${told(restarted?.data?.value)} instead of []: it answered the remove of milk before its crash`,
        restarted,
        'Write and sync the state before you answer, after a remove too. In onStart, read it and show it.',
      );
      await ask(cluster, one, add('jam'));
      cluster.heal();
      await expectPassedOn(cluster, {
        writer: one,
        value: ['jam'],
        story: `${one} removed milk, restarted, and added jam`,
        advice: (node, shown) => {
          if (node === one)
            return `${one} had the right value before it heard from ${other}. ${SAVE_THE_CONTEXT}`;
          return shown.includes('jam')
            ? `The add has arrived, but not the remove from before the crash. A message after a restart must also carry the updates from before it: send the whole state if you no longer have them apart.${role === 'delta' ? ' Save the number of your deltas, and read it in onStart: if it begins at 0 again, the new buffer seems to be complete.' : ''}`
            : `${other} may take the messages or the add for old ones. If messages have numbers, these must not begin again after a restart. ${SAVE_THE_CONTEXT} If the state of ${other} has jam, only the output is missing: a set can change and keep its size.`;
        },
      });
    },
  });
}

export function setsConverge(role: Role, description: TestDescription): LabTest {
  const request = setUpdates('milk', 'tea', 'jam', 'rice', 'salt');
  return convergence({
    ...description,
    nodes: { [role]: [2, 3] },
    to: role,
    request,
    invariants: setRules,
    judge: wrongSet,
  });
}

export function setsInEveryRun(role: Role, description: TestDescription): LabTest {
  const [writer, reader] = pairOf(role);
  const states = [[], ['milk'], ['milk', 'tea'], ['milk', 'tea', 'jam'], ['tea', 'jam']].map(told);
  return everyRun({
    ...description,
    violates: 'with one writer, each replica shows only values that the writer has had',
    roles: { [role]: 2 },
    updates: [add('milk'), add('tea'), add('jam'), remove('milk')].map((update) => [
      writer,
      update,
    ]),
    timers: 2,
    objection: (outputs) => {
      const wrong = outputs.find(({ data }) => !states.includes(told(data?.value)));
      return (
        wrong &&
        `${wrong.node} shows ${told(wrong.data?.value)}, but ${writer} adds milk, tea and jam, and then removes milk`
      );
    },
    goal: `${reader} shows the result of all updates`,
    isGoal: (node, data) => node === reader && told(data?.value) === states.at(-1),
  });
}
