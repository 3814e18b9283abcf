import type { Trace, TraceEvent } from '@netsplit/simulator';
import type { Asked } from '../events/heartbeats.ts';
import { requestIn } from '../words/named.ts';
import type { Stall } from './stall-explanation.ts';
import { mentions } from '../words/values.ts';

/**
 * Explains a stall in which a node has removed the id of a request without an answer.
 *
 * @param own the events of the asked node, from the request on
 */
export function droppedId(
  asked: Asked,
  own: readonly TraceEvent[],
  trace: Trace,
): Stall | undefined {
  const { node, id } = asked;
  // Where a node has the name of the request, a field with that text may mean either.
  if (trace.has(id) || !mentions(asked.state, id)) return undefined;
  if (own.some(({ kind }) => kind === 'start')) return undefined;
  const fieldAfter = (n: number): string | undefined =>
    Object.entries(trace.stateAt(n).get(node) ?? {}).find(([, value]) => mentions(value, id))?.[0];
  if (fieldAfter(own.at(-1)?.n ?? 0) !== undefined) return undefined;
  // The id cannot come back after the last change that names it.
  const changes = own.slice(own.findLastIndex(({ state }) => mentions(state, id)));
  const at = changes.find(({ n, state }) => state !== undefined && fieldAfter(n) === undefined);
  const field = at && fieldAfter(at.n - 1);
  if (at === undefined || field === undefined || mayComeBack(asked, at, own)) return undefined;
  const request = requestIn(asked, trace);
  return {
    at,
    events: [asked],
    conclusion: `at #${at.n}, ${node} removed the id of ${request} from its field ${field}, and did not answer ${request}. No field of ${node} has that id any more`,
    advice: `If ${request} was done at #${at.n}, let ${node} respond to it there. If not, let ${node} keep it and go on with it.`,
  };
}

/** Whether the disk, a message or a timer may still bring the id back. If one has brought it to `at`, it has done so in vain. */
function mayComeBack({ id }: Asked, at: TraceEvent, own: readonly TraceEvent[]): boolean {
  const hasComeBack = at.kind === 'message' && mentions(at.message, id);
  return own.some(({ n, effects }) =>
    effects.some((effect) => {
      const isUnderWay =
        (effect.do === 'send' || effect.do === 'timer') && (n >= at.n || !hasComeBack);
      return (isUnderWay || effect.do === 'write') && mentions(effect, id);
    }),
  );
}
