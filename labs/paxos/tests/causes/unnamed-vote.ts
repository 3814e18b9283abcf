// Part B: a replica has accepted the chosen command, and the next leader does not learn of that vote.

import type { DeliveredAct, Explainer, OutputAct } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { majority } from '../../given.ts';
import type { LogCluster } from '../log-cluster.ts';
import { valueText } from '../vote-count.ts';
import { partsAround } from './contents.ts';
import { takesOver } from './dropped-vote.ts';
import { failedSlot } from './failed-slot.ts';
import { crashBetween, mayLackEffects } from './restarts.ts';

type Heard = DeliveredAct<ReplicatedLog>;

const NAME_EACH_VOTE =
  'A promise names each vote from the first slot that the candidate asks for, that slot too.';

const COUNT_ONLY_PROMISES =
  'If that reply is no promise for the present ballot, the candidate must not count it.';

const COUNT_OWN_VOTES =
  'So does the candidate’s own promise. A new leader proposes the vote with the highest ballot for each slot, and puts new commands behind these slots.';

const LOAD_EACH_VOTE =
  'After a restart the vote has to come from the disk: save it before you answer, and load each vote in onStart, also one of a ballot below your promise.';

export const unnamedVote: Explainer<ReplicatedLog> = (cluster, violation) => {
  const { votes, claims } = failedSlot(cluster, violation);
  const [claim] = claims;
  if (claim === undefined || mayLackEffects(cluster)) return undefined;
  const value = valueText(claim.data.command);
  const held = votes.filter(
    ({ event, data }) => event <= claim.event && valueText(data.command) === value,
  );
  const voters = new Set(held.map(({ node }) => node));
  if (voters.size < majority(cluster.nodesOf('replica').length)) return undefined;
  const at = votes.find(
    ({ event, data }) => event > claim.event && valueText(data.command) !== value,
  );
  if (at === undefined) return undefined;
  const heard = cluster.delivered(({ node, event }) => node === at.node && event <= at.event);
  const promise = heard.findLast(({ event }) => takesOver(cluster, event));
  if (promise === undefined) return undefined;
  const isOwn = voters.has(at.node);
  const [voter, before] = isOwn ? [at.node, promise.event] : [promise.from, promise.sentBy];
  const vote = held.findLast(({ node, event }) => node === voter && event < before);
  if (vote === undefined || !(isOwn || isLeftOut(cluster, vote, heard))) return undefined;
  const crash = crashBetween(cluster, voter, vote.event, before);
  const crashed = crash === undefined ? '' : `, and crashed at #${crash.event}`;
  const lead = isOwn
    ? `It took the lead at #${promise.event}, and passed over that vote at #${at.event}`
    : `${at.node} took the lead at the reply of #${promise.sentBy}, and no message of ${voter} since that vote had told it of that command`;
  const scene = /^In this scene .*?(?= In general:)/.exec(violation.advice ?? '') ?? [];
  return {
    sentence: `${violation.sentence.split('. ')[0]}. ${voter} accepted ${value} at #${vote.event}${crashed}. ${lead}`,
    isWhole: true,
    at,
    advice: [
      NAME_EACH_VOTE,
      isOwn ? COUNT_OWN_VOTES : COUNT_ONLY_PROMISES,
      ...(crash === undefined ? [] : [LOAD_EACH_VOTE]),
      ...scene,
    ].join(' '),
  };
};

function isLeftOut(
  cluster: LogCluster,
  vote: OutputAct<ReplicatedLog>,
  heard: readonly Heard[],
): boolean {
  const names = ({ message }: Heard): boolean => partsAround(message, vote.data).length > 0;
  // Messages may hold a command in a form that the search does not find. The request to accept shows whether they do.
  if (!cluster.delivered(({ event }) => event === vote.event).some(names)) return false;
  return !heard.some((act) => act.from === vote.node && act.sentBy >= vote.event && names(act));
}
