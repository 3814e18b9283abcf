// Part A: a request or a late answer arrives while a contact of two sites is under way.

import { explained, labTest, type Explainer } from '@netsplit/harness';
import type { Gossip } from '../../contract.ts';
import { cycleAt, type Manner } from '../../given.ts';
import { lateAfterUseful } from '../causes/wrong-counter.ts';
import { feedbackIsOfTheCyclesStart, interestIsLostByTheRule } from '../rumour-rules.ts';
import { cycles, IN_STEP, isFeedback, sites, type Sites } from '../sites.ts';
import { followUsefulByLateFeedback } from './late-feedback.ts';

const CONTACTS = 6;
const LONG: Manner = { counts: 'blind', by: 'counter', k: CONTACTS };
const SHORT: Manner = { counts: 'blind', by: 'counter', k: 2 };
const WITH_FEEDBACK: Manner = { counts: 'feedback', by: 'counter', k: 2 };

const SAME_CYCLE =
  'A request counts like a contact: the site learns the rumour in the present cycle, so it did not know it when that cycle began. A request for a known rumour does not change the cycle in which you learned it, also if the rumour is cold.';

/** The wrong answer of s2 follows a request of the same cycle. */
const requestBefore: Explainer<Gossip> = (cluster, { kind, event }) => {
  const node = cluster.acts.find((act) => act.event === event)?.node;
  const told = cluster.acts.findLast((act) => act.kind === 'requested' && act.node === node);
  if (kind !== 'invariant' || node !== 's2' || told === undefined) return undefined;
  return {
    sentence: `s2 was told the rumour in cycle ${cycleAt(told.atMs)} (#${told.event}), just before this contact arrived`,
    advice: `If A2 passes, look at onRequest. ${SAME_CYCLE}`,
  };
};

export const toldDuringAContact = explained(
  [
    labTest<Gossip>({
      id: 'A14',
      title: 'a request does not change what a site knew when the cycle began',
      reading: { work: 'demers-1987', section: 'Complex Epidemics: Blind vs. Feedback' },
      guide: SAME_CYCLE,
      run: async (subject, { seed }) => {
        const cluster = sites(subject, 2, { seed, invariants: [feedbackIsOfTheCyclesStart] });
        tell(cluster, 's1', LONG, cycles(0.5));
        // The rumour is new to s2 at the first request, then hot, and then cold.
        for (let cycle = 1; cycle <= CONTACTS; cycle++) {
          tell(cluster, 's2', SHORT, cycles(cycle) + IN_STEP.delayMs / 2);
        }
        await cluster.runFor(cycles(CONTACTS + 0.5));
        expectAnAnswer(cluster);
      },
    }),
  ],
  requestBefore,
);

/** The answer of cycle 1 arrives just before that of cycle 2, or after it. */
const DELAYS_MS = [cycles(1) - IN_STEP.delayMs / 2, cycles(1.5)];

const COMPARE_CYCLES =
  'A site may draw the same partner twice, so the sender of an answer does not tell which contact it answers. Take an answer only if it carries the present cycle.';

/** The answer of s2 to the first contact has reached s1 after its cycle. */
const lateAnswer: Explainer<Gossip> = (cluster, { kind, event }) => {
  const node = cluster.acts.find((act) => act.event === event)?.node;
  const [late] = cluster.delivered(
    ({ message, atMs }) => message.kind === 'feedback' && message.cycle < cycleAt(atMs),
  );
  if (kind !== 'invariant' || late === undefined || late.node !== node) return undefined;
  // With more sites, the present partner may be another.
  if (cluster.nodes.length > 2) return undefined;
  return {
    sentence: `In cycle ${cycleAt(late.atMs)}, ${node} got the answer to its contact of cycle ${late.message.cycle} from the same partner (#${late.event})`,
    advice: `If A3 and A11 pass, look at that late answer. ${COMPARE_CYCLES}`,
  };
};

export const lateAnswerOfThePartner = explained(
  [
    labTest<Gossip>({
      id: 'A15',
      title: 'a late answer does not count, also if it comes from the present partner',
      reading: { work: 'demers-1987', section: 'Complex Epidemics: Blind vs. Feedback' },
      guide: COMPARE_CYCLES,
      run: async (subject, { seed }) => {
        for (const byMs of DELAYS_MS) {
          const cluster = sites(subject, 2, { seed, invariants: [interestIsLostByTheRule] });
          const answers = { kind: 'rule', from: 's2', message: 'feedback' } as const;
          cluster.inject({ ...answers, atMs: 0, forMs: cycles(2), verdict: 'delay', byMs });
          tell(cluster, 's1', WITH_FEEDBACK, cycles(0.5));
          await cluster.runFor(cycles(4.5));
          expectAnAnswer(cluster);
        }
        await followUsefulByLateFeedback(subject, seed);
      },
    }),
  ],
  lateAnswer,
  lateAfterUseful,
);

function tell(cluster: Sites, site: string, manner: Manner, atMs: number): void {
  cluster.request(site, { kind: 'tell', rumour: 'tea', manner }, { atMs });
}

function expectAnAnswer(cluster: Sites): void {
  cluster.expect(
    cluster.sent(isFeedback).some(({ node }) => node === 's2'),
    's1 was told a rumour, and its only peer s2 has answered no contact',
    cluster.operations[0],
    'First make A1 and A2 pass.',
  );
}
