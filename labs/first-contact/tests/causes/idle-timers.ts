// Explains a request without an answer by a timer that fired and sent nothing, or that is gone.

import type { Explainer, StallCause } from '@netsplit/harness';
import type { FirstContact } from '../../contract.ts';
import type { Asked, Exchange, ExchangeAct } from '../exchange.ts';

type Fired = Extract<ExchangeAct, { kind: 'timer' }>;

const SEND_AGAIN =
  'Let c1 send again in onTimer, and set the timer again. If your code has these lines, check that the method is called onTimer.';

/** Finds a client that never retried, and tells by the name of its timer how onTimer may miss the request. For a run with one request. */
export const namedTimerSendsNothing: Explainer<FirstContact> = (cluster, { kind }) => {
  const [at] = idleTimers(cluster);
  if (kind !== 'stalled' || at === undefined || cluster.operations.length > 1) return undefined;
  if (cluster.sent(({ node }) => node === 'c1').length !== 1) return undefined;
  if (cluster.delivered().length > 0) return undefined;
  // A client may keep its requests under their ids, and then needs no number.
  if (at.name === cluster.operations[0]?.id) return undefined;
  const advice = adviceOnName(at.name);
  if (advice === undefined) return undefined;
  return { sentence: `c1 sent nothing when its timer '${at.name}' fired`, at, advice };
};

function adviceOnName(name: string): string | undefined {
  if (name.includes('${'))
    return 'The name of that timer holds the text ${…}, and no number. JavaScript fills in a value only between backticks (`), not between quotes.';
  // The report has its own advice for a plain number.
  if (/^\d+$/.test(name)) return undefined;
  if (/\d/.test(name))
    return `${SEND_AGAIN} Then check how it finds the request by the name: Number('${name}') is NaN, so it has to take the number out first.`;
  return `If '${name}' is not meant for retries, the retry timer is missing: set one whenever c1 sends a request. ${SEND_AGAIN} If '${name}' is the retry timer, and onTimer finds the request by its name, the name needs the number: Number('${name}') is NaN. If it has a loop over the open requests, check that loop. A Map has a size and no length, its forEach gives the value first and the key second, and for…in finds nothing in it.`;
}

/** Finds that c1 has an open request and no timer, and whether the timer of that request fired in vain. For a run with one client. */
export function timerIsGone(
  cluster: Exchange,
  operation: Asked,
): StallCause<FirstContact> | undefined {
  if (cluster.pending().some(({ kind, node }) => kind === 'timer' && node === 'c1'))
    return undefined;
  const stall = `${operation.id} has no answer, and c1 has no timer that would send it again`;
  // The timer of an answered request may fire in vain, too. Most clients name a timer for the place of its request.
  const place = String(cluster.operations.indexOf(operation) + 1);
  const idle = idleTimers(cluster).findLast(
    ({ atMs, name }) => atMs > operation.invokedAtMs && /\d+/.exec(name)?.[0] === place,
  );
  if (idle === undefined) {
    return {
      sentence: stall,
      // The timer ended at the latest in the last event of c1.
      at: cluster.acts.findLast(({ node }) => node === 'c1'),
      advice: `Follow the timer for ${operation.id}. Call cancelTimer only with the name of the request that is answered. If the timer has fired, onTimer has to find the request by its name, send it and set the timer again.`,
    };
  }
  return {
    sentence: `${stall}. It sent nothing when its timer '${idle.name}' fired at #${idle.event}`,
    at: idle,
    advice: `If that timer is for ${operation.id}, check how onTimer finds the request by the name: it has to read all digits of the number. Then check each condition before it sends: no count of retries may end them, and no other open request. Otherwise look for a call of cancelTimer that stops the timer of an open request.`,
  };
}

/**
 * Finds that c1 had no timer left after it had answered another request. For a run with one client.
 *
 * @param pending the pending events right after c1 was asked for `operation`
 */
export function timerEndedWithAnother(
  cluster: Exchange,
  operation: Asked,
  pending: ReturnType<Exchange['pending']>,
): StallCause<FirstContact> | undefined {
  const { id } = operation;
  const [at] = cluster.responses();
  const asked = cluster.acts.find((act) => act.kind === 'requested' && act.id === id);
  if (operation.answered || at === undefined || asked === undefined) return undefined;
  if (cluster.pending().some(({ kind, node }) => kind === 'timer' && node === 'c1'))
    return undefined;
  const own = pending.find(({ kind, cause }) => kind === 'timer' && cause === asked.event);
  const fired = cluster.acts.filter(
    (act): act is Fired => act.kind === 'timer' && act.node === 'c1',
  );
  if (fired.some(({ name }) => own === undefined || name === own.name)) return undefined;
  const gone = `c1 answered ${at.id} at #${at.event}, and has no timer left`;
  const shared = 'If one timer repeats all requests, keep it running while any request is open.';
  if (own === undefined) {
    return {
      sentence: `c1 set no timer when it was asked ${id} at #${asked.event}. ${gone}`,
      at,
      advice: `Set a timer for each request, also if another one is open. ${shared}`,
    };
  }
  return {
    sentence: `c1 set its timer '${own.name}' when it was asked ${id} at #${asked.event}, and that timer never fired. ${gone}`,
    at,
    advice: `Give each request a timer with a name of its own, and call cancelTimer only with the name of the request that is answered. ${shared}`,
  };
}

/** The timers of c1 at which it sent nothing. */
function idleTimers(cluster: Exchange): readonly Fired[] {
  const sending = new Set(cluster.sent().map(({ event }) => event));
  return cluster.acts.filter(
    (act): act is Fired => act.kind === 'timer' && act.node === 'c1' && !sending.has(act.event),
  );
}
