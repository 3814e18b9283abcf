// Tells why a node has no timer left that would send its request again.

import type { Trace, TraceEvent } from '@netsplit/simulator';
import { didNothing } from '../events/did-nothing.ts';
import type { Asked } from '../events/heartbeats.ts';
import { hasSent } from '../events/sent.ts';
import { requestIn } from '../words/named.ts';
import { retryTimersOf, timersSetIn } from './retry-timers.ts';

interface TimerEnd {
  readonly end?: TraceEvent;
  readonly said: string;
  readonly advice: string;
}

export const SET_A_TIMER =
  'set a timer whenever it sends, and send again in onTimer until the answer is there.';

/** Why no timer sends a request again: none was set, it was cancelled, or it fired for the last time. */
export function retryTimerOf(asked: Asked, own: readonly TraceEvent[], trace: Trace): TimerEnd {
  const { node } = asked;
  // A request that has waited in a queue gets its timer when it is sent.
  const setter = timersSetIn(asked).length > 0 ? asked : (own.findLast(hasSent) ?? asked);
  const { names, areKnown } =
    setter === asked
      ? retryTimersOf(asked, trace)
      : { names: timersSetIn(setter), areKnown: false };
  const endedIn = (event: TraceEvent): string | undefined =>
    names.find(
      (name) =>
        (event.kind === 'timer' && event.timer === name) ||
        event.effects.some((effect) => effect.do === 'cancel' && effect.name === name),
    );
  const end = own.findLast((event) => event.n >= setter.n && endedIn(event) !== undefined);
  if (end === undefined) {
    return { said: 'has no timer that would send it again', advice: `Let ${node} ${SET_A_TIMER}` };
  }
  const found = setsAndCancels(end, names)
    ? cancelledAtOnce(end)
    : timerEndAt(end, asked, { own, trace });
  if (areKnown) return found;
  const name = endedIn(end);
  return {
    end,
    said: found.said.replace('the timer for it', () => `its timer '${name}'`),
    advice: `${found.advice} If '${name}' is not meant for retries, the retry timer is missing: let ${node} ${SET_A_TIMER}`,
  };
}

function setsAndCancels({ effects }: TraceEvent, names: readonly string[]): boolean {
  const placeOf = (act: 'timer' | 'cancel', name: string): number =>
    effects.findLastIndex((effect) => effect.do === act && effect.name === name);
  return names.some(
    (name) => placeOf('timer', name) !== -1 && placeOf('cancel', name) > placeOf('timer', name),
  );
}

function cancelledAtOnce(end: TraceEvent): TimerEnd {
  return {
    end,
    said: `cancelled its timer in the handler that set it (#${end.n})`,
    advice: `A cancelTimer after setTimer cancels the new timer. Let ${end.node} keep a timer running until the answer is there, and send again when it fires.`,
  };
}

/** Tells how a timer of a request ended in a later event. */
function timerEndAt(
  end: TraceEvent,
  asked: Asked,
  { own, trace }: { readonly own: readonly TraceEvent[]; readonly trace: Trace },
): TimerEnd {
  const { node } = asked;
  if (end.kind === 'timer' && didNothing(end, trace)) {
    const retry = own.findLast(
      (event) =>
        event.kind === 'timer' &&
        event.timer === end.timer &&
        event.effects.some((effect) => effect.do === 'send'),
    );
    return {
      end,
      said: `did nothing when its timer fired at #${end.n}`,
      advice:
        retry !== undefined
          ? `onTimer did send at #${retry.n}. Find the condition that skips this in #${end.n}: a retry may be lost too, so only an answer ends the retries.`
          : `Let ${node} send again in onTimer, and set the timer again. If your code has these lines, they were not reached: look for an early return. The method has to be called onTimer, and it gets the name as the string '${end.timer}'.`,
    };
  }
  const [instead] = timersSetIn(end);
  if (end.kind === 'timer' && instead !== undefined && instead !== end.timer) {
    return {
      end,
      said: `set the timer '${instead}' in place of '${end.timer}' when that fired at #${end.n}`,
      advice: `Let ${node} set the same timer again in onTimer, until the answer is there. onTimer gets its name.`,
    };
  }
  if (end.kind === 'timer') {
    const silence = end.effects.some((effect) => effect.do === 'send')
      ? ''
      : ` At #${end.n} it also sent nothing. If it should have, find the condition that skipped the send.`;
    return {
      end,
      said: `did not set its timer again when it fired at #${end.n}`,
      advice: `Let ${node} set the timer again in onTimer, until the answer is there.${silence}`,
    };
  }
  const onlyCancels = end.effects.every((effect) => effect.do === 'cancel');
  if (end.kind === 'message' && onlyCancels && (end.state ?? []).length === 0) {
    return {
      end,
      said: `cancelled the timer for it at #${end.n}`,
      advice: `At #${end.n}, ${node} cancelled the timer and did nothing else with the message. Cancel a timer only when its own request is answered: check first that the message is that answer.`,
    };
  }
  const other = end.effects.find((effect) => effect.do === 'respond' && effect.id !== asked.id);
  const when =
    other?.do === 'respond' ? `, when it had the answer to ${requestIn(other, trace)}` : '';
  return {
    end,
    said: `cancelled the timer for it at #${end.n}${when}`,
    advice:
      'Cancel a timer only when its own request is answered. A timer replaces the one of the same name, so give each request a name of its own.',
  };
}
