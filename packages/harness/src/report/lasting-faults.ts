import { type Fault, nameOf, type NodeId, type Trace } from '@netsplit/simulator';
import { linksOf } from './separation.ts';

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
        case 'partition':
        case 'cut':
          return linksOf(fault).some(isThisLink);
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
