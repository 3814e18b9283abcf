// Part A. Explains the failure of a run with one request by what became of its retries.

import type { Explainer, StopExplainer } from '@netsplit/harness';
import type { FirstContact } from '../../contract.ts';
import { SERVER } from '../../given.ts';
import type { Exchange } from '../exchange.ts';
import { fieldsOf, numbersOf } from './message-fields.ts';

/** Finds a client whose last timer sent nothing, though an earlier one did, or whose timer is not named for the request's number. */
export const timerFindsNothing: Explainer<FirstContact> = (cluster, { kind }) => {
  const [first, ...retries] = attemptsOf(cluster);
  const timers = cluster.acts.filter((act) => act.kind === 'timer' && act.node === 'c1');
  const at = timers.at(-1);
  if (kind !== 'stalled' || first === undefined || at?.kind !== 'timer') return undefined;
  if (cluster.delivered(({ node }) => node === 'c1').length > 0) return undefined;
  const retry = retries.at(-1);
  if (retry !== undefined) {
    const before = timers.at(-2);
    if (retries.length > 1 || before?.kind !== 'timer') return undefined;
    if (before.event !== retry.event || before.name !== at.name) return undefined;
    return {
      sentence: `c1 sent again when its timer fired at #${retry.event}, and sent nothing when it fired at #${at.event}`,
      at,
      advice: `Look at what #${retry.event} changed in c1. A retry may be lost too, so onTimer must not delete the request or limit its retries. Only an answer ends them.`,
    };
  }
  const numbers = numbersOf(first.message);
  const isOfARequest = /^\d+$/.test(at.name) || at.name === cluster.operations[0]?.id;
  const isSent = [...fieldsOf(first.message).values()].some((value) => String(value) === at.name);
  if (!isOfARequest || isSent || numbers.length === 0) return undefined;
  return {
    sentence: `c1 sent nothing when its timer '${at.name}' fired. Its message at #${first.event} had ${numbers.join(', ')}`,
    at,
    advice: `Let c1 send again in onTimer, and set the timer again. If your code has these lines, check that the method is called onTimer, and finds the request by the name '${at.name}'. Use one number for the message, the stored request and the name of the timer.`,
  };
};

/** Finds a reply that had no effect, and that has another value in place of a number of the first attempt. */
export const replyHasAnotherNumber: Explainer<FirstContact> = (cluster, { kind }) => {
  const [first] = attemptsOf(cluster);
  const [at] = cluster.delivered(({ node }) => node === 'c1');
  const [served] = cluster.delivered(({ event }) => event === at?.sentBy);
  if (kind !== 'stalled' || first === undefined || at === undefined) return undefined;
  const replied = fieldsOf(at.message);
  const [shared, another] = [...fieldsOf(first.message)].filter(
    ([name, value]) => typeof value === 'number' && replied.has(name),
  );
  // With two such fields, the run does not show which one names the request.
  if (shared === undefined || another !== undefined) return undefined;
  const [name, number] = shared;
  const back = replied.get(name);
  if (back === number) return undefined;
  const sentence = `c1 first sent ${name} ${JSON.stringify(number)}, and the reply from #${at.sentBy} has ${name} ${JSON.stringify(back)}`;
  const asked = fieldsOf(served?.message).get(name);
  if (asked === number) {
    const advice = `If c1 finds its request by '${name}', let ${SERVER} copy that field from the message that it answers.`;
    return { sentence, at, advice };
  }
  if (asked !== String(number) || back !== asked) return undefined;
  return {
    sentence,
    at,
    advice: `The retry has a text in place of the number. For a Map and for ===, '${asked}' is not ${asked}. The name of a timer is a text: send Number(timer) in onTimer.`,
  };
};

/** Finds a client that responded twice after it had sent its request under a second number. */
export const retryIsANewRequest: StopExplainer<FirstContact> = (cluster, { sentence }) => {
  const [first, at] = attemptsOf(cluster);
  if (at === undefined || !sentence.includes('answered already')) return undefined;
  if (at.atMs >= (cluster.operations[0]?.answeredAtMs ?? 0)) return undefined;
  const sent = numbersOf(first?.message);
  const replied = numbersOf(cluster.delivered(({ node }) => node === 'c1')[0]?.message);
  const fresh = numbersOf(at.message).find((number) => replied.includes(number));
  if (fresh === undefined || replied.some((number) => sent.includes(number))) return undefined;
  return {
    sentence: `c1 first sent the request with ${sent.join(', ')}, and then with ${fresh}`,
    at,
    advice:
      'A retry keeps the number of its request. Let onTimer send the stored request again: it does not call onRequest, and stores no second entry.',
  };
};

/** All messages of c1. None if the run has several requests. */
function attemptsOf(cluster: Exchange): ReturnType<Exchange['sent']> {
  return cluster.operations.length === 1 ? cluster.sent(({ node }) => node === 'c1') : [];
}
