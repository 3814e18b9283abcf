import { changesOf, type Trace, type TraceEvent } from '@netsplit/simulator';
import { didNothing } from '../events/did-nothing.ts';
import type { Asked } from '../events/heartbeats.ts';
import { requestIn } from '../words/named.ts';
import type { Stall } from './stall-explanation.ts';
import { mentions } from '../words/values.ts';

/**
 * Explains a stall in which a node cannot answer a request, because a later request has taken the only place of its id.
 *
 * @param own the events of the asked node, from the request on
 */
export function overwrittenId(
  asked: Asked,
  own: readonly TraceEvent[],
  trace: Trace,
): Stall | undefined {
  const { node, id } = asked;
  const isKeptAfter = (n: number): boolean => mentions(trace.stateAt(n).get(node), id);
  // Where a node has the name of the request, a field with that text may mean either.
  if (trace.has(id) || !mentions(asked.state, id) || isKeptAfter(own.at(-1)?.n ?? 0)) {
    return undefined;
  }
  const other = own.find(({ kind, n }) => kind === 'request' && !isKeptAfter(n));
  if (other?.kind !== 'request' || !isKeptAfter(other.n - 1)) return undefined;
  const change = changesOf(other, trace).find(
    ({ before, after }) => mentions(before, id) && mentions(after, other.id),
  );
  if (change === undefined) return undefined;
  // A message, a timer or the disk may bring the id back. The field is to blame only if that has happened in vain.
  const isElsewhere = own.some(({ effects }) =>
    effects.some((effect) => effect.do !== 'log' && effect.do !== 'note' && mentions(effect, id)),
  );
  const inVain = own.find(
    (event) =>
      event.kind === 'message' &&
      event.n > other.n &&
      mentions(event.message, id) &&
      didNothing(event, trace),
  );
  if (isElsewhere && inVain === undefined) return undefined;
  const [first, second] = [requestIn(asked, trace), requestIn(other, trace)];
  return {
    at: other,
    events: [asked, ...(inVain === undefined ? [] : [inVain])],
    conclusion: `at #${other.n}, ${node} overwrote the id of ${first} with that of ${second}, in ${change.label}. No field of ${node} has the id of ${first} any more`,
    advice: `A request may come while an earlier one is open, and each needs its own answer. Let ${node} keep the ids of all open requests.`,
  };
}
