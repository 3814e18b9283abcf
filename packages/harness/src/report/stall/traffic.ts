import { nameOf, type NodeId, type Trace, type TraceEvent } from '@netsplit/simulator';
import type { Asked } from '../events/heartbeats.ts';
import { stoppedWords } from './lasting-faults.ts';
import { listed } from '../words/listed.ts';

/** More nodes than this are counted instead of named. */
const MOST_NAMED = 3;

/** A node's messages since a request, in one sentence, and the event that the sentence names. It states no cause. */
export function trafficSince(
  asked: Asked,
  trace: Trace,
): { readonly said: string; readonly event?: TraceEvent } {
  const own = trace.events.filter(({ node, n }) => node === asked.node && n >= asked.n);
  const sends = own.flatMap(({ effects }) => effects.filter((effect) => effect.do === 'send'));
  if (sends.length === 0) return { said: 'It has sent no message since' };
  const heard = own.filter((event) => event.kind === 'message');
  const last = heard.at(-1);
  if (last === undefined) {
    const sent = sends.length === 1 ? '1 message' : `${sends.length} messages, all`;
    const receivers = namesOf(sends.map(({ to }) => to));
    return {
      said: `Since then it has sent ${sent} to ${receivers}, and has got none${stoppedWords(own, trace)}`,
    };
  }
  const name = nameOf(last.message);
  const areAlike = heard.length > 1 && heard.every(({ message }) => nameOf(message) === name);
  const said = areAlike
    ? `It has got ${heard.length} messages since, all ${name}, from ${namesOf(heard.map(({ from }) => from))}. The last one came from ${last.from} (#${last.n})`
    : `The last message that it got was ${name} from ${last.from} (#${last.n})`;
  return { said: said + stoppedWords(own, trace), event: last };
}

function namesOf(nodes: readonly NodeId[]): string {
  const distinct = [...new Set(nodes)];
  return distinct.length > MOST_NAMED ? `${distinct.length} nodes` : listed(distinct);
}
