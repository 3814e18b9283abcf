import { type Fault, nameOf, type NodeId, type Trace, type TraceEvent } from '@netsplit/simulator';
import { listedNodes } from '../words/node-names.ts';

/** The faults of the network that are in force at the end of a run. */
export class LastingFaults {
  readonly #faults = new Map<number, Fault>();

  constructor(trace: Trace) {
    for (const event of trace.events) {
      const fault = trace.faultOf(event);
      if (event.kind !== 'fault' || fault === undefined) continue;
      if (fault.kind === 'heal') this.#faults.clear();
      else if (event.phase === 'end') this.#faults.delete(event.fault);
      else this.#faults.set(event.fault, fault);
    }
  }

  /** Whether one of the faults stops every copy of a message. */
  stop(from: NodeId, to: NodeId, message: unknown): boolean {
    const isThisLink = (link: readonly NodeId[]): boolean => link[0] === from && link[1] === to;
    return [...this.#faults.values()].some((fault) => {
      switch (fault.kind) {
        case 'partition': {
          const [one, other] = [from, to].map((node) =>
            fault.groups.find((group) => group.includes(node)),
          );
          return one !== undefined && other !== undefined && one !== other;
        }
        case 'cut':
          return fault.links.some(isThisLink);
        case 'link':
          return fault.lossProbability === 1 && isThisLink([fault.from, fault.to]);
        case 'hold': {
          const { links = [], nodes = [] } = fault;
          return links.some(isThisLink) || nodes.includes(from) || nodes.includes(to);
        }
        case 'rule':
          return (
            fault.verdict === 'drop' &&
            fault.nth === undefined &&
            isThisLink([fault.from ?? from, fault.to ?? to]) &&
            (fault.message === undefined || fault.message === nameOf(message))
          );
        default:
          return false;
      }
    });
  }
}

/** A further sentence with the receivers that some events of one node can no longer reach. Empty if there are none. */
export function stoppedWords(events: readonly TraceEvent[], trace: Trace): string {
  const faults = new LastingFaults(trace);
  const latest = new Map(
    events.flatMap(({ node, effects }) =>
      effects.flatMap((effect) =>
        effect.do === 'send' ? [[effect.to, { node, message: effect.message }] as const] : [],
      ),
    ),
  );
  const stopped = trace.header.nodes
    .map(({ id }) => id)
    .filter((to) => {
      const sent = latest.get(to);
      return sent !== undefined && faults.stop(sent.node, to, sent.message);
    });
  return stopped.length === 0
    ? ''
    : `. At the end, the network stops ${events[0]?.node}'s messages to ${listedNodes(stopped)}`;
}
