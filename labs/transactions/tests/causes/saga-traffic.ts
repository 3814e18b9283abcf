// Part E. Looks at the commands and replies of a saga, to tell a mistake of the coordinator from one of a service.

import { type Explainer, type Finding, nameOf } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { COORDINATOR } from '../../given.ts';
import { mentions } from './mentions.ts';
import type { Run } from '../run.ts';

type Found = Finding<Transactions> | undefined;

function arrivals(cluster: Run, saga: string, from: string, to: string) {
  return cluster.delivered(
    (act) => act.from === from && act.node === to && mentions(act.message, saga),
  );
}

function notPerformed(cluster: Run, saga: string, service: string): Found {
  const last = cluster.delivered(({ node }) => node === COORDINATOR).at(-1);
  if (last === undefined || !mentions(last.message, saga)) return undefined;
  const [reply] = arrivals(cluster, saga, service, COORDINATOR);
  if (reply !== undefined) {
    const other = cluster.outputs('performed').find(({ node }) => node === service);
    return {
      sentence: `${service} replied in #${reply.sentBy} without that output${other ? `, and had performed its step of ${other.data.saga} in #${other.event}` : ''}`,
      advice: `A service outputs 'performed' before it replies${other ? ', once for each saga: keep its state under the name of the saga' : ''}. If this reply is a refusal, the coordinator must turn back.`,
    };
  }
  const asked = cluster.sent(({ to, message }) => to === service && mentions(message, saga))[0];
  if (asked === undefined) {
    const replies = arrivals(cluster, saga, last.from, COORDINATOR);
    if (replies.length > 1) return undefined;
    return {
      sentence: `${COORDINATOR} never asked ${service}`,
      advice:
        "The coordinator asks the service of every step, the first and the last too. It answers 'committed' only after the reply to the last step. Look at the index of the step.",
    };
  }
  return {
    sentence: `${COORDINATOR} asked ${service} in #${asked.event}, and had no reply from it. It answered on a message of ${last.from}`,
    advice:
      'Go on only on a reply from the service of the present step. A copy of the reply to an earlier step may come at any time.',
  };
}

/** Whether the coordinator, in this event, ends the saga or turns to a service that has performed its step. */
function goesBack(cluster: Run, saga: string, event: number): boolean {
  const done = cluster
    .outputs('performed')
    .filter((act) => act.data.saga === saga && act.event < event);
  return cluster.acts.some(
    (act) =>
      act.event === event &&
      (act.kind === 'responded' ||
        (act.kind === 'sent' && done.some(({ node }) => node === act.to))),
  );
}

/** The coordinator turned back in E1, where every step is possible. */
function turnedBack(cluster: Run, saga: string, service: string): Found {
  const [first, ...later] = arrivals(cluster, saga, COORDINATOR, service);
  if (first === undefined) return undefined;
  const replyIn = (event: number) => cluster.sent((act) => act.event === event)[0];
  const reply = replyIn(first.event);
  if (reply === undefined) return undefined;
  const heard = arrivals(cluster, saga, service, COORDINATOR);
  const copies = later.filter(({ message }) => nameOf(message) === nameOf(first.message));
  const other = heard.find(
    ({ sentBy, message, event }) =>
      copies.some((copy) => copy.event === sentBy) &&
      JSON.stringify(message) !== JSON.stringify(reply.message) &&
      goesBack(cluster, saga, event),
  );
  if (other !== undefined) {
    return {
      sentence: `${service} replied '${nameOf(reply.message)}' to its step in #${first.event}, and otherwise to a copy of that command in #${other.sentBy}`,
      at: other,
      advice:
        'The first reply may be lost or overtaken. A service that has performed its step says so to each copy of the command, and the coordinator takes that as a success.',
    };
  }
  if (heard.some(({ sentBy }) => [first, ...copies].some(({ event }) => event === sentBy)))
    return undefined;
  const lost = `${service} replied to its step in #${first.event}, and that reply was lost`;
  const repeated = copies.findLast(({ sentBy }) => sentBy !== first.sentBy);
  if (repeated === undefined) {
    return {
      sentence: `${lost}. ${COORDINATOR} did not repeat the command`,
      advice: 'Repeat the present command every RETRY_MS. Turn back only after PATIENCE_MS.',
    };
  }
  if (replyIn(repeated.event) !== undefined) return undefined;
  return {
    sentence: `${lost}. It got the command again in #${repeated.event}, and sent nothing`,
    at: repeated,
    advice: 'A service performs its step once, but replies to every copy of the command.',
  };
}

function neverGoesOn(cluster: Run): Found {
  const [step] = cluster.outputs('performed');
  if (step === undefined) return undefined;
  const { saga } = step.data;
  const [reply] = arrivals(cluster, saga, step.node, COORDINATOR);
  const others = cluster.sent(
    ({ node, to, message }) => node === COORDINATOR && to !== step.node && mentions(message, saga),
  );
  if (reply === undefined || others.length > 0) return undefined;
  return {
    sentence: `${COORDINATOR} got the reply of ${step.node} for ${saga} in #${reply.event}, and never asked the next service`,
    at: reply,
    advice:
      'Follow this reply through onMessage. The coordinator finds its saga, checks that it comes from the service of the present step, and asks the next service.',
  };
}

export const sagaTraffic: Explainer<Transactions> = (
  cluster,
  { kind, sentence, advice },
  { id },
) => {
  const [, saga, service] =
    /^c1 answered (\w+) with 'committed'.*: (\w+) has not output 'performed'/.exec(sentence) ?? [];
  if (saga !== undefined && service !== undefined) return notPerformed(cluster, saga, service);
  if (id === 'E1' && kind === 'stalled') return neverGoesOn(cluster);
  const isBack =
    kind === 'expectation' ? advice === undefined : cluster.outputs('compensated').length > 0;
  if (id !== 'E1' || !isBack) return undefined;
  return cluster
    .outputs('performed')
    .filter(({ data }) => mentions(sentence, data.saga))
    .flatMap(({ node, data }) => turnedBack(cluster, data.saga, node) ?? [])[0];
};
