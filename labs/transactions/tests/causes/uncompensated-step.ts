// Part E. A step is in effect although the saga has turned back. The way of its compensation shows which node is to blame.

import { type Explainer, type Finding, nameOf } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { COORDINATOR } from '../../given.ts';
import type { Run } from '../run.ts';

type Found = Finding<Transactions> | undefined;

const SERVICE_IN = [
  /^(\w+) performed its step of \w+ after the saga had turned back/,
  /'aborted' while .*: (\w+) has not output 'compensated'/,
  /while the later step of (\w+) was in effect/,
];

function overtaken({ acts }: Run, service: string, arrival: number, step: number): Found {
  const sentence = `${service} got the compensation in #${arrival}, and performed the step in #${step}`;
  const write = acts.find(
    ({ kind, node, event }) =>
      kind === 'wrote' && node === service && event >= arrival && event < step,
  );
  return write === undefined
    ? {
        sentence: `${sentence}. It wrote nothing to its disk in between`,
        advice:
          'A compensation may overtake its step. The service syncs a record of it, although there is nothing to undo, and then refuses the step.',
      }
    : {
        sentence: `${sentence}, in spite of its write in #${write.event}`,
        advice:
          'A service looks at its synced record before it performs a step. If that record says that the step was compensated, it refuses.',
      };
}

function neverSent({ acts }: Run, service: string, asked: number): Found {
  const sentence = `${COORDINATOR} asked ${service} for its step in #${asked}, and has sent it no compensation`;
  const crash = acts.find(
    ({ kind, node, event }) => kind === 'crashed' && node === COORDINATOR && event >= asked,
  );
  return crash === undefined
    ? {
        sentence,
        advice:
          'A step without a reply may have happened, or may still happen. So the compensations begin with that step.',
      }
    : {
        sentence: `${sentence}. It crashed in #${crash.event}`,
        advice:
          'Sync to the journal which step is open, before you ask for it. After a restart, that step may be in effect without a reply, so the compensations begin with it.',
      };
}

export const uncompensatedStep: Explainer<Transactions> = (cluster, { sentence }) => {
  const service = SERVICE_IN.map((form) => form.exec(sentence)?.[1]).find(Boolean);
  const step = cluster.outputs('performed').find(({ node }) => node === service);
  if (service === undefined || step === undefined || cluster.operations.length > 1)
    return undefined;
  const arrivals = cluster.delivered(({ from, node }) => from === COORDINATOR && node === service);
  const command = arrivals.find(({ event }) => event === step.event);
  if (command === undefined) return undefined;
  const isOther = ({ message }: { message: unknown }) =>
    nameOf(message) !== nameOf(command.message);
  const arrival = arrivals.find(isOther);
  if (arrival !== undefined && arrival.event < step.event)
    return overtaken(cluster, service, arrival.event, step.event);
  const turn = cluster.outputs('compensated')[0] ?? cluster.responses()[0];
  if (turn !== undefined && turn.event < command.sentBy) {
    return {
      sentence: `The saga had turned back by #${turn.event}, and ${COORDINATOR} asked for this step only in #${command.sentBy}`,
      advice:
        'A saga that has turned back never goes forward again. Sync that turn before you send a compensation, keep to it in onStart, and ignore a late reply to a step.',
    };
  }
  if (arrival !== undefined) {
    return {
      sentence: `${service} performed its step in #${step.event}, and got '${nameOf(arrival.message)}' in #${arrival.event}`,
      advice:
        "A service finds its performed step in a synced record, also after a crash, and outputs 'compensated' before it replies.",
    };
  }
  const sent = cluster.sent(({ node, to }) => node === COORDINATOR && to === service);
  const compensation = sent.find(isOther);
  if (compensation === undefined) {
    // Two commands of one name may be a step and its compensation.
    const texts = new Set(sent.map(({ message }) => JSON.stringify(message)));
    return texts.size > 1 ? undefined : neverSent(cluster, service, command.sentBy);
  }
  return {
    sentence: `${COORDINATOR} sent ${service} '${nameOf(compensation.message)}' in #${compensation.event}, and went on before that had arrived`,
    advice:
      'Repeat a compensation until its own service has replied to it, however long that takes. A late reply of another service, or to the step, does not count. Nor does a timeout or a restart.',
  };
};
