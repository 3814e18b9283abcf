import type { Cluster, Operation } from '@netsplit/harness';
import type { Act, NodeId } from '@netsplit/simulator';

type Queries = Pick<Cluster, 'outputs' | 'sent' | 'delivered' | 'responses'>;

/** The memory of an act without its message. */
const ACT_BYTES = 100;

/** The acts of a real run that rules can look back on. Messages only explain a violation, so the latest are enough. */
export class History {
  readonly acts: Act[] = [];
  /** The size as JSON of the acts that are no messages. */
  bytes = 0;
  /** Messages before this event are forgotten. */
  messagesFrom = 0;
  readonly queries = {
    outputs: (kind?: string) =>
      this.acts.filter((act) => act.kind === 'output' && act.output === (kind ?? act.output)),
    sent: this.#query('sent'),
    delivered: this.#query('delivered'),
    responses: this.#query('responded'),
  } as Queries;
  readonly #operations = new Map<string, Operation>();
  readonly #mostMessageBytes: number;
  /** The newer half of the kept messages. When it is full, the older half is forgotten. */
  #newer = { from: 0, bytes: 0 };

  constructor(mostMessageBytes: number) {
    this.#mostMessageBytes = mostMessageBytes;
  }

  get operations(): readonly Operation[] {
    return [...this.#operations.values()];
  }

  add(act: Act): void {
    this.acts.push(act);
    if ('message' in act) {
      // A delivery shares its message with the act that sent it.
      this.#newer.bytes +=
        ACT_BYTES + (act.kind === 'sent' ? JSON.stringify(act.message).length : 0);
      if (this.#newer.bytes > this.#mostMessageBytes / 2) this.#forgetOlderMessages(act.event);
      return;
    }
    this.bytes += JSON.stringify(act).length;
    if (act.kind === 'requested') {
      const { id, node, request, atMs: invokedAtMs } = act;
      const open = { answered: false, abandoned: false, wantsAnswer: true };
      this.#operations.set(id, { id, node, request, invokedAtMs, ...open });
    } else if (act.kind === 'responded') {
      const answer = { answered: true, response: act.response, answeredAtMs: act.atMs };
      Object.assign(this.#operations.get(act.id) ?? {}, answer);
    } else if (act.kind === 'crashed') this.#abandon(act.node);
  }

  #query(kind: Act['kind']): unknown {
    return (filter: (act: Act) => boolean = () => true) =>
      this.acts.filter((act) => act.kind === kind && filter(act));
  }

  #forgetOlderMessages(event: number): void {
    this.messagesFrom = this.#newer.from;
    this.#newer = { from: event + 1, bytes: 0 };
    let kept = 0;
    for (const act of this.acts) {
      if (act.event >= this.messagesFrom || !('message' in act)) this.acts[kept++] = act;
    }
    this.acts.length = kept;
  }

  #abandon(node: NodeId): void {
    for (const one of this.#operations.values()) {
      if (one.node === node && !one.answered) Object.assign(one, { abandoned: true });
    }
  }
}
