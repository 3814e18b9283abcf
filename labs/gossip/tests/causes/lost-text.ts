// Part C: why a random run has lost a text. This chooses a report and its advice, never a verdict.
// Unlike in missing-text.ts, nodes may have restarted, and links take any time.

import type { StallCause } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { TreeBroadcast } from '../../contract.ts';
import type { Group } from '../broadcasts.ts';
import { stepAfterWord } from './unasked-text.ts';

/** The network has healed long before this last part of a run, and each neighbour has several turns in it. */
const LATELY_MS = 30_000;

const NEW_SOURCE =
  'If both have the same source and number, one passes for a copy of the other. Give each life its own source in onStart: draw it from billions of names, or count the lives on the disk, with a write and a sync at every start.';

/** Finds the step at which the repair stops, and a text that this one may be taken for. */
export function whyLost(cluster: Group, text: string): StallCause<TreeBroadcast> | undefined {
  const stop = stopOfRepair(cluster, text);
  const all = numberedBroadcasts(cluster);
  const own = all.find((one) => one.text === text);
  // A node that has delivered both texts in one life shows that they differ.
  const livesWith = (one: string): number[] =>
    cluster
      .outputs('delivered')
      .filter(({ data }) => data.text === one)
      .map(({ node, event }) => lastStart(cluster, node, event));
  const lives = livesWith(text);
  const twin = all.findLast(
    (one) =>
      one !== own &&
      one.node === own?.node &&
      one.number === own.number &&
      !livesWith(one.text).some((life) => lives.includes(life)),
  );
  if (own === undefined || twin === undefined) return stop;
  const twins = `"${text}" (#${own.event}) and "${twin.text}" (#${twin.event}) were each broadcast number ${own.number} of a life of ${own.node}, and no node has had both`;
  if (stop === undefined)
    return {
      sentence: twins,
      at: cluster.acts.find(({ event }) => event === Math.max(own.event, twin.event)),
      advice: NEW_SOURCE,
    };
  return {
    ...stop,
    sentence: `${stop.sentence}. ${twins}`,
    advice: `Compare the two texts. ${NEW_SOURCE} The rest applies only if the sources differ. ${stop.advice}`,
  };
}

interface Numbered {
  readonly node: NodeId;
  readonly event: number;
  readonly text: string;
  /** Counts the broadcasts of one life, from 1. */
  readonly number: number;
}

function numberedBroadcasts({ acts }: Group): Numbered[] {
  const counts = new Map<NodeId, number>();
  return acts.flatMap((act) => {
    const { node, event } = act;
    if (act.kind === 'started') counts.delete(node);
    if (act.kind !== 'requested' || act.request.kind !== 'broadcast') return [];
    const number = (counts.get(node) ?? 0) + 1;
    counts.set(node, number);
    return [{ node, event, number, text: act.request.text }];
  });
}

function lastStart({ acts }: Group, node: NodeId, until = Infinity): number {
  return (
    acts.findLast((act) => act.kind === 'started' && act.node === node && act.event <= until)
      ?.event ?? 0
  );
}

/** Undefined if no node has the text. */
function stopOfRepair(cluster: Group, text: string): StallCause<TreeBroadcast> | undefined {
  const startOf = (node: NodeId): number => lastStart(cluster, node);
  const holders = cluster
    .outputs('delivered')
    .filter(({ node, data, event }) => data.text === text && event > startOf(node))
    .map(({ node }) => node);
  if (holders.length === 0) return undefined;
  const arrivals = cluster.delivered(
    ({ node, from }) => holders.includes(from) && !holders.includes(node),
  );
  const ignored = arrivals.find(
    ({ node, message, event }) =>
      JSON.stringify(message).includes(JSON.stringify(text)) && event > startOf(node),
  );
  if (ignored !== undefined) {
    const own = numberedBroadcasts(cluster).find(
      (one) => one.text === text && one.node === ignored.node,
    );
    if (own !== undefined && own.event < startOf(own.node)) {
      return {
        sentence: `${own.node} had broadcast it before its crash (#${own.event}), got it back from ${ignored.from}, and did not deliver it`,
        at: ignored,
        advice:
          'A node that comes back has lost its own texts, too. Deliver those of your earlier lives like any others.',
      };
    }
    return {
      sentence: `${ignored.node} got it from ${ignored.from}, and did not deliver it`,
      at: ignored,
      advice:
        'Deliver each text for which keep(texts, text) is true, by whichever link it comes. If keep is false for a new text, another text has the same source and number: each node needs a source of its own, and a new one after a crash.',
    };
  }
  const sinceMs = cluster.nowMs - LATELY_MS;
  const words = arrivals.filter(({ atMs }) => atMs > sinceMs);
  const word = words.at(-1);
  if (word === undefined) {
    return {
      sentence: `In the last ${LATELY_MS} ms no message has gone from a node that has it to a node that lacks it`,
      at: cluster.acts.findLast((act) => act.kind === 'timer' && holders.includes(act.node)),
      advice:
        'Send a digest to each neighbour in turn, for ever: on the links of the tree too, and without news. Set that timer in onStart, and again each time it fires. ThriftyBroadcaster passes all timers but its own to super.onTimer.',
    };
  }
  return (
    stepAfterWord(cluster, words, sinceMs) ?? {
      sentence: `${word.from} has it, and ${word.node} still hears from ${word.from}`,
      at: word,
      advice:
        'Follow the repair from that message. The digest must show the text. Each digest with a missing text must lead to a graft, also after an earlier wait has ended or an earlier graft was lost. The answer to a graft must have all texts that the neighbour lacks.',
    }
  );
}
