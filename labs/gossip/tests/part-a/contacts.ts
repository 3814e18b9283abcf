// Part A: when a site makes its contacts, and how it answers late ones.

import { labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { Gossip } from '../../contract.ts';
import { cycleAt, CYCLE_MS, type Manner } from '../../given.ts';
import {
  feedbackIsOfTheCyclesStart,
  heardFromSomebody,
  interestIsLostByTheRule,
} from '../rumour-rules.ts';
import { PUNCTUATED } from '../several-parts/punctuated.ts';
import {
  cycles,
  isFeedback,
  isRumour,
  learnings,
  mannerText,
  sites,
  type Sites,
} from '../sites.ts';

const RUMOURS = ['tea', 'cake', 'rain'];
/** With this manner no site loses interest while A7 runs. */
const TIRELESS: Manner = { counts: 'blind', by: 'counter', k: 20 };

const eachRumourInEachCycle = labTest<Gossip>({
  id: 'A7',
  title: 'a site spreads each hot rumour when each cycle begins',
  reading: { work: 'demers-1987', section: 'Complex Epidemics' },
  guide:
    'Set the timer with untilNextCycle(this.now()), also when you learn a rumour in the middle of a cycle. When it fires, send every hot rumour to one site.',
  run: async (subject, { seed }) => {
    const cluster = sites(subject, 4, { seed, invariants: [heardFromSomebody] });
    for (const [index, rumour] of RUMOURS.entries()) {
      const atMs = cycles(index) + CYCLE_MS / 4;
      cluster.request('s1', { kind: 'tell', rumour, manner: TIRELESS }, { atMs });
    }
    await cluster.runFor(CYCLE_MS / 2);
    cluster.expect(
      learnings(cluster).length > 0,
      's1 was told a rumour and did not say that it learned it: output it as learned',
      cluster.operations[0],
    );
    for (let cycle = 1; cycle <= 8; cycle++) {
      await cluster.runFor(CYCLE_MS);
      expectAllSpread(cluster, cycle);
    }
  },
});

function expectAllSpread(cluster: Sites, cycle: number): void {
  const contacts = cluster.sent(isRumour).filter(({ atMs }) => cycleAt(atMs) === cycle);
  for (const learned of learnings(cluster).filter(({ atMs }) => cycleAt(atMs) < cycle)) {
    const { node, data, atMs } = learned;
    const own = contacts.filter((act) => act.node === node);
    const contact = own.find(({ message }) => message.rumour === data.rumour);
    const did = contact === undefined ? 'did not spread it' : `spread it at ${contact.atMs} ms`;
    cluster.expect(
      contact?.atMs === cycles(cycle),
      `${node} learned "${data.rumour}" at ${atMs} ms. Cycle ${cycle} began at ${cycles(cycle)} ms, and ${node} ${did}`,
      contact ?? own.at(-1) ?? learned,
    );
  }
}

/** The manner of a rumour, and the delay of its contacts in ms. */
const LATE = [
  ['feedback', 2300],
  ['blind', 2300],
  ['feedback', 65_300],
] as const;

const lateContactsAreAnswered = labTest<Gossip>({
  id: 'A8',
  title: 'a site answers a late contact for the cycle in which it was sent',
  reading: { work: 'demers-1987', section: 'Complex Epidemics: Blind vs. Feedback' },
  guide:
    'Answer every rumour message with one feedback message, whatever its manner and however late it comes. The feedback repeats the cycle of the rumour message.',
  run: async (subject) => {
    for (const [counts, byMs] of LATE) {
      const manner = { counts, by: 'counter', k: 4 } as const;
      const cluster = sites(subject, 2, {
        invariants: [heardFromSomebody, feedbackIsOfTheCyclesStart],
        faults: [{ kind: 'rule', atMs: 0, from: 's1', message: 'rumour', verdict: 'delay', byMs }],
      });
      const told = cluster.request('s1', { kind: 'tell', rumour: 'tea', manner });
      while (cluster.nowMs < byMs + cycles(4)) {
        await cluster.runFor(CYCLE_MS);
        expectAllAnswered(cluster, manner);
      }
      cluster.expect(
        cluster.sent(isRumour).length > 0,
        's1 was told a rumour and has spread it to nobody',
        told,
        'First make A1 pass.',
      );
    }
    await contactATiredSite(subject);
  },
});

/** While the contact is under way, s2 learns the rumour and loses interest in it. */
async function contactATiredSite(subject: Subject<Gossip>): Promise<void> {
  const manner: Manner = { counts: 'blind', by: 'counter', k: 1 };
  const cluster = sites(subject, 2, {
    invariants: [heardFromSomebody, feedbackIsOfTheCyclesStart],
    faults: [
      { kind: 'rule', atMs: 0, from: 's1', message: 'rumour', verdict: 'delay', byMs: cycles(5.5) },
    ],
  });
  cluster.request('s1', { kind: 'tell', rumour: 'tea', manner });
  cluster.request('s2', { kind: 'tell', rumour: 'tea', manner }, { atMs: cycles(2.5) });
  await cluster.runFor(cycles(7));
  expectAllAnswered(cluster, manner);
}

function expectAllAnswered(cluster: Sites, manner: Manner): void {
  for (const contact of cluster.delivered(({ message }) => message.kind === 'rumour')) {
    const { node, from, message } = contact;
    const answer = cluster.need(
      cluster.sent(isFeedback).find(({ event }) => event === contact.event),
      `${node} did not answer a contact of ${from} at once (${mannerText(manner)}): it was sent in cycle ${message.cycle}, and came in cycle ${cycleAt(contact.atMs)}`,
      contact,
    );
    cluster.expect(
      answer.message.cycle === message.cycle,
      `${node} got a contact of cycle ${message.cycle}, and its feedback names cycle ${answer.message.cycle}: ${from} takes it for the answer to another contact`,
      answer,
      'Copy message.cycle into the feedback. The present cycle is the same only if the contact is not late.',
    );
    cluster.expect(
      learnings(cluster).some((one) => one.node === node && one.event <= contact.event),
      `${node} answered a late contact of ${from}, and did not learn its rumour`,
      contact,
      'A site learns a rumour however late it comes. The cycle in the message decides only the answer.',
    );
  }
}

/** Texts that change if a site makes them part of a name and splits it again, or trims them, or ignores their case. */
const ODD = ['news: rain', 'news: snow', PUNCTUATED, ' tea ', 'Tea'];

const MANY = [
  'tea',
  '',
  'constructor',
  '__proto__',
  ...ODD,
  ...Array.from({ length: 61 }, (_, index) => `rumour ${index + 1}`),
];

const manyRumours = labTest<Gossip>({
  id: 'A9',
  title: 'a site keeps many rumours apart, whatever they say, and forgets none',
  reading: { work: 'demers-1987', section: 'Complex Epidemics' },
  guide:
    'Keep a manner and a counter for each rumour, and spread every hot rumour in each cycle, however many there are. A rumour may contain any character: if you put it into the name of a timer, do not split that name at a separator.',
  run: async (subject, { seed }) => {
    const invariants = [heardFromSomebody, feedbackIsOfTheCyclesStart, interestIsLostByTheRule];
    const cluster = sites(subject, 2, { seed, invariants });
    const tell = (node: string, rumour: string, index: number) => {
      const manner: Manner = { counts: 'blind', by: 'counter', k: 2 + (index % 2) };
      return cluster.request(node, { kind: 'tell', rumour, manner });
    };
    await cluster.runFor(CYCLE_MS / 2);
    for (const [index, rumour] of MANY.entries()) {
      const request = tell('s1', rumour, index);
      await cluster.runFor(1);
      cluster.expect(
        learnings(cluster).length > index,
        `s1 was told "${rumour}" and did not say that it learned it`,
        request,
        'Output each new rumour as learned. Any text may be a rumour, the empty text too, and a space or a capital makes another one. Keep rumours in a Map: a plain object already has keys such as "constructor".',
      );
    }
    await cluster.runFor(cycles(2) + 1 - cluster.nowMs);
    for (const cycle of [1, 2]) expectAllSpread(cluster, cycle);
    // s2 knows "tea" since cycle 1. This request comes just before the contact of cycle 2, and must not change the answer.
    tell('s2', 'tea', 0);
    await cluster.runFor(cycles(4));
    // No rumour is hot any more. A site that has forgotten one learns it a second time.
    for (const [index, rumour] of ['the last', ...MANY].entries()) tell('s1', rumour, index);
    await cluster.runFor(CYCLE_MS);
    expectFeedbackForEach(cluster);
    const ignored = cluster.operations.find(({ answered }) => !answered);
    cluster.expect(
      ignored === undefined,
      `${ignored?.node} was told "${ignored?.request.rumour}", and has not answered`,
      ignored,
      "Respond to every request with { kind: 'told' }, also if you know the rumour already: do not return before that.",
    );
  },
});

function expectFeedbackForEach(cluster: Sites): void {
  const answered = new Set(cluster.sent(isFeedback).map(({ event }) => event));
  const [contact] = cluster.delivered(
    ({ event, message }) => message.kind === 'rumour' && !answered.has(event),
  );
  cluster.expect(
    contact === undefined,
    `${contact?.node} got "${contact?.message.rumour}" from ${contact?.from}, and sent no feedback`,
    contact,
    'Answer every rumour message. One site may tell you several rumours in the same cycle, and each is a contact of its own.',
  );
}

export const contacts: readonly LabTest[] = [
  eachRumourInEachCycle,
  lateContactsAreAnswered,
  manyRumours,
];
