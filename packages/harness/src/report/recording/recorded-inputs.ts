// A trace holds all that its test gave to the cluster. So the run repeats after the test has changed.

import type { Fault, NetworkConditions, Trace, TraceEvent } from '@netsplit/simulator';
import type { ClusterPlace } from '../../cluster/cluster-place.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import type { Subject } from '../../subject/subject.ts';

/** A request or fault of the recording, with the numbers of those that the test gave before it. */
interface Input {
  readonly event: TraceEvent;
  readonly requests: number;
  readonly faults: number;
}

/** A damaged trace may number its inputs at will. */
const MOST_UNUSED_INPUTS = 100_000;

/**
 * Runs a recording on its own nodes, network, faults and requests. No rule is checked.
 *
 * @param place its scheduler must repeat the recording
 * @throws {RangeError} if no cluster can be made of the recording, and each error that a run throws
 */
export async function playRecordedInputs(
  recorded: Trace,
  subject: Subject,
  place: ClusterPlace,
): Promise<void> {
  const { header, events, end } = recorded;
  const inputs = inputsOf(recorded);
  const planned = header.faults as readonly Fault[];
  const cluster = subject.cluster(
    {
      nodes: Object.fromEntries(header.nodes.map(({ id, role = '' }) => [id, role])),
      seed: header.seed,
      network: header.network as NetworkConditions | undefined,
      maxEvents: events.length,
    },
    place,
  );
  const feed = new InputFeed(cluster, planned);
  try {
    // The header lists the faults that were known before the first event, and no others.
    for (const input of inputs) if (input.faults < planned.length) feed.give(input);
    feed.fillUpTo({ requests: 0, faults: planned.length });
    cluster.step();
    for (const input of inputs) if (input.faults >= planned.length) feed.give(input);
    await cluster.runFor((end?.t ?? events.at(-1)?.t ?? 0) / 1000 - cluster.nowMs);
  } finally {
    cluster.close('the recording ended');
  }
}

/** The kernel numbers all input in one series: the starts of the nodes, then requests and faults as they are given. */
function inputsOf({ header, events }: Trace): Input[] {
  return events
    .filter(({ cause, kind }) => cause[0] === 0 && kind !== 'start')
    .sort((one, other) => one.cause[1] - other.cause[1])
    .map((event) => {
      const before = event.cause[1] - header.nodes.length;
      const requests = event.kind === 'fault' ? before - event.fault : requestNumber(event) - 1;
      if (!(requests >= 0 && requests <= before && before <= events.length + MOST_UNUSED_INPUTS))
        throw new RangeError(`event #${event.n} is no request or fault of a test`);
      return { event, requests, faults: before - requests };
    });
}

function requestNumber(event: TraceEvent): number {
  if (event.kind === 'request') return Number(event.id.slice(1));
  return event.kind === 'drop' ? Number(event.request?.slice(1)) : NaN;
}

/** Gives inputs to a cluster so that each has its recorded number. The scheduler gives them their times. */
class InputFeed {
  readonly #cluster: Cluster;
  readonly #planned: readonly Fault[];
  #faults = 0;

  constructor(cluster: Cluster, planned: readonly Fault[]) {
    this.#cluster = cluster;
    this.#planned = planned;
  }

  give(input: Input): void {
    const { event } = input;
    this.fillUpTo(input);
    if (event.kind === 'fault') this.#inject(event.record);
    else this.#cluster.request(event.node, event.kind === 'request' ? event.request : {});
  }

  /** A trace lacks the inputs that were due after its end. Placeholders take their numbers, and never happen. */
  fillUpTo({ requests, faults }: Omit<Input, 'event'>): void {
    const cluster = this.#cluster;
    while (cluster.operations.length < requests) cluster.request(cluster.nodes[0] ?? '', {});
    while (this.#faults < faults) this.#inject();
  }

  #inject(fault: Fault = { kind: 'heal', atMs: 0 }): void {
    this.#cluster.inject(this.#planned[this.#faults] ?? fault);
    this.#faults += 1;
  }
}
