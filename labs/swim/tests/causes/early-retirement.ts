// Finds a member that passed news on, and stopped too soon.

import type { Explainer, SentAct } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { spreadRounds } from '../../given.ts';
import { isReport } from '../group.ts';
import { howOften } from '../how-often.ts';

/** For a run with one crash and no other news, so that each message has room for the update. */
export const earlyRetirement: Explainer<Swim> = (cluster) => {
  const reports = cluster.outputs('believes').filter(isReport);
  const [first] = reports;
  if (first === undefined) return undefined;
  const { member, state } = first.data;
  if (reports.some(({ data }) => data.member !== member)) return undefined;
  const sent = cluster.sent(({ node }) => node === first.node);
  const tells = ({ message }: SentAct<Swim>): boolean =>
    message.updates.some((one) => one.member === member && one.state === state);
  const carriers = sent.filter(tells);
  const last = carriers.findLast(({ to }) => to !== member);
  if (last === undefined || carriers.length >= spreadRounds(cluster.nodes.length - 1))
    return undefined;
  const bare = sent.find(
    ({ event, message }) =>
      event > last.event && message.kind === last.message.kind && message.updates.length === 0,
  );
  if (bare === undefined) return undefined;
  return {
    sentence: `${first.node} passed the news on only ${howOften(carriers.length)}. Its ${last.message.kind} at #${last.event} carried it, and the one at #${bare.event} had no updates`,
    at: last,
    advice: `Put an update into each message until spreadRounds(n) messages have carried it. The n is the group as it is now: for ${cluster.nodes.length} members that makes ${spreadRounds(cluster.nodes.length)} messages.`,
  };
};
