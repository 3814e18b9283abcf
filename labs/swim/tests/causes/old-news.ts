// Finds the output at which a member took an update for news that was none.

import type { Explainer, Finding, OutputAct } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { nodeOf, type Update } from '../../given.ts';
import type { Group } from '../group.ts';
import { newsIsForgotten } from '../invariants.ts';
import { inWords } from '../puppets.ts';
import { confirmedOnlyAfterAWait } from '../suspicion.ts';

type Said = OutputAct<Swim, 'believes'>;

/** An update went round too often, and its sender had output a belief about that member that overrides nothing. */
export const oldNews: Explainer<Swim> = (cluster, violation) => {
  if (violation.kind !== 'invariant' || violation.rule !== newsIsForgotten.rule) return undefined;
  const [claim = ''] = violation.sentence.split('. ');
  const said = outputsOfLife(cluster, violation.event).filter(({ data }) =>
    claim.includes(` that ${data.member} is `),
  );
  const isSpread = (act: Said | undefined): boolean => claim.includes(` is ${act?.data.state}:`);
  for (const [index, at] of said.entries()) {
    const before = said[index - 1];
    if (!isSpread(at) && !isSpread(before)) continue;
    const found = weakRefutation(cluster, at) ?? (before && noNews(cluster, before, at));
    if (found !== undefined)
      return { ...found, sentence: `${claim}. ${found.sentence}`, isWhole: true };
  }
  return undefined;
};

/** A confirmation lacks its suspicion because it repeats an earlier one. */
export const confirmedAgain: Explainer<Swim> = (cluster, violation) => {
  if (violation.kind !== 'invariant' || violation.rule !== confirmedOnlyAfterAWait.rule)
    return undefined;
  const [before, at] = outputsOfLife(cluster, violation.event)
    .filter(({ data }) => violation.sentence.includes(` took ${data.member} for `))
    .slice(-2);
  return before?.data.state === 'confirmed' && at !== undefined
    ? noNews(cluster, before, at)
    : undefined;
};

/** The outputs of an event's node since its last start or join, at which it may have forgotten all. */
function outputsOfLife(cluster: Group, end = 0): readonly Said[] {
  const node = cluster.acts.find(({ event }) => event === end)?.node;
  const own = cluster.acts.filter((act) => act.node === node && act.event <= end);
  const start = own.findLastIndex(
    (act) => act.kind === 'started' || (act.kind === 'requested' && act.request.kind === 'join'),
  );
  return own.slice(start).filter((act) => act.kind === 'output');
}

/** Of two updates about one member, the one with the higher rank overrides the other. */
function rankOf({ state, incarnation }: Update): number {
  if (state === 'left') return Infinity;
  if (state === 'confirmed') return Number.MAX_VALUE;
  return 2 * incarnation + (state === 'suspect' ? 1 : 0);
}

function weakRefutation(cluster: Group, at: Said): Finding<Swim> | undefined {
  const { node, event, data } = at;
  if (nodeOf(data.member) !== node || data.state !== 'alive') return undefined;
  const suspicion = cluster
    .delivered((act) => act.event === event)[0]
    ?.message.updates.find(({ member, state }) => member === data.member && state === 'suspect');
  if (suspicion === undefined || suspicion.incarnation < data.incarnation) return undefined;
  return {
    sentence: `At #${event} it heard ${inWords(suspicion)}, and output ${inWords(data)}, which does not override that`,
    at,
    advice:
      'Raise your incarnation above the one suspected, and put the new one into the update that you output and spread.',
  };
}

function noNews(cluster: Group, before: Said, at: Said): Finding<Swim> | undefined {
  if (rankOf(at.data) > rankOf(before.data)) return undefined;
  const [arrival] = cluster.delivered(({ event }) => event === at.event);
  const source =
    arrival === undefined
      ? 'not on a message'
      : `on the ${arrival.message.kind} of ${arrival.from}`;
  const isSame = rankOf(at.data) === rankOf(before.data);
  const next = isSame ? 'again' : `the older ${inWords(at.data)}`;
  const check =
    nodeOf(at.data.member) === at.node
      ? 'Refute only a suspicion of your present incarnation or a greater one.'
      : `Make C1 pass (in part D also D1), and ask that function about ${arrival === undefined ? 'the result of your own probes and timers, too' : 'each update of every kind of message'}.`;
  return {
    sentence: `It output ${inWords(before.data)} at #${before.event}, and ${next} at #${at.event}, ${source}`,
    at,
    advice: `An update that does not override the known one is no news: do not keep it, output it or begin its count anew. ${check} Forget each update after spreadRounds(n) messages.`,
  };
}
