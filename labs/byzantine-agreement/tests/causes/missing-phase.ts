// Follows a request through the three phases of view 0, to find the first message that was due and never sent.

import type { Act, Cluster, StallCause } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Pbft } from '../../contract.ts';
import {
  CHECKPOINT_EVERY,
  type ClientRequest,
  digestOf,
  type Group,
  groupOf,
  type PbftMessage,
  primaryOf,
} from '../../given.ts';
import { isTraitor } from '../traitors.ts';

type Cause = StallCause<Pbft> | undefined;
type Kind = 'request' | 'pre-prepare' | 'prepare' | 'commit' | 'reply';

const DUTIES = {
  'pre-prepare':
    'The primary gives each new request the next sequence number, from 1, and sends a signed pre-prepare to every backup. If you have that code, look for a check that takes this request for an old one: another request of its client, or one with the same text, is not this one.',
  prepare:
    'A backup that accepts a pre-prepare sends a prepare to every other replica. If you have that code, find the check that refuses this pre-prepare.',
  commit:
    'Keep the pre-prepare and the prepares, your own too. With 2f matching prepares of different backups, send a commit to every other replica. The primary does that as well.',
  reply:
    'Keep the commits, your own too. With 2f + 1 matching commits, execute the request when all lower sequence numbers are executed, and send a signed reply to its client.',
} as const;

/** Explains why a client has no answer. Undefined if a traitor, a checkpoint or a later request may be the reason. */
export function missingPhase(cluster: Cluster<Pbft>, client: NodeId): Cause {
  if (cluster.nodes.some((node) => isTraitor(cluster, node))) return undefined;
  const asked = cluster.operations.filter(({ node }) => node === client);
  const done = asked.filter(({ answered }) => answered).length;
  const requests = new Map<number, ClientRequest>();
  for (const { message } of cluster.sent(({ node }) => node === client)) {
    if (message.kind === 'request') requests.set(message.timestamp, message);
  }
  if (done >= CHECKPOINT_EVERY || requests.size > done + 1) return undefined;
  const request = [...requests.values()][done];
  if (request !== undefined) return new Phases(cluster, request).firstGap();
  return {
    sentence: `${client} has sent no request for ${asked[done]?.id}`,
    at: cluster.acts.findLast(({ node }) => node === client),
    advice:
      'Let the client sign a request with a new timestamp, and send it to the primary, which is s1 at first. If a request has to wait for an earlier one, send it when that one is answered.',
  };
}

/** The messages about one request. */
class Phases {
  readonly #cluster: Cluster<Pbft>;
  readonly #request: ClientRequest;
  readonly #digest: string;
  readonly #group: Group;

  constructor(cluster: Cluster<Pbft>, request: ClientRequest) {
    this.#cluster = cluster;
    this.#request = request;
    this.#digest = digestOf(request);
    this.#group = groupOf(cluster.nodes);
  }

  firstGap(): Cause {
    const { replicas, f } = this.#group;
    const primary = primaryOf(0, this.#group);
    const backups = replicas.filter((node) => node !== primary);
    return (
      this.#unusedReplies() ??
      this.#unsent([primary], [1, 'request'], 'pre-prepare') ??
      this.#wrongFirstNumber() ??
      this.#unsent(backups, [1, 'pre-prepare'], 'prepare') ??
      this.#unsent(replicas, [2 * f, 'prepare'], 'commit') ??
      this.#unsent(replicas, [2 * f + 1, 'commit'], 'reply') ??
      this.#lostReply()
    );
  }

  #unusedReplies(): Cause {
    const client = this.#request.signer;
    const { signers, at } = this.#held(client, 'reply');
    if (signers.length <= this.#group.f) return undefined;
    return {
      sentence: `${client} has the replies of ${signers.join(', ')} to its request, and has not responded`,
      at,
      advice:
        'Let the client keep the replies with the timestamp of its request, also while it asks again. Respond as soon as f + 1 different replicas have sent the same result.',
    };
  }

  #wrongFirstNumber(): Cause {
    const [at] = this.#cluster.sent(({ message }) => message.kind === 'pre-prepare');
    if (at?.message.kind !== 'pre-prepare' || at.message.sequence === 1) return undefined;
    return {
      sentence: `${at.node} gave the first request the sequence number ${at.message.sequence}, and 1 is due`,
      at,
      advice: DUTIES['pre-prepare'],
    };
  }

  /** If the last reply was lost, either the client has not asked again, or a replica has not replied again. */
  #lostReply(): Cause {
    const client = this.#request.signer;
    const reply = this.#cluster.sent(({ message }) => this.#is(message, 'reply')).at(-1);
    if (reply?.lost !== true) return undefined;
    const lost = `The reply of ${reply.node} was lost (#${reply.event})`;
    const isCopy = (act: { event: number; message: PbftMessage }): boolean =>
      act.event > reply.event && this.#is(act.message, 'request');
    if (this.#cluster.sent(isCopy).every(({ node }) => node !== client)) {
      return {
        sentence: `${lost}, and ${client} has not sent its request since`,
        at: reply,
        advice:
          'Set a timer for RETRY_MS with each request. In onTimer, send the same request to all replicas, and set the timer again.',
      };
    }
    const at = this.#cluster.delivered(isCopy).find(({ node }) => node === reply.node);
    return (
      at && {
        sentence: `${lost}. ${at.node} got the request again at #${at.event}, and has not repeated its reply`,
        at,
        advice: 'A replica that has executed a request answers each copy with the same reply.',
      }
    );
  }

  /** Finds a node that has enough messages of one kind, and has not sent the next kind to all its receivers. */
  #unsent(
    nodes: readonly NodeId[],
    [needed, kind]: readonly [number, Kind],
    due: keyof typeof DUTIES,
  ): Cause {
    const receivers = due === 'reply' ? [this.#request.signer] : this.#group.replicas;
    for (const node of nodes) {
      const { signers, at } = this.#held(node, kind);
      const sent = this.#cluster.sent((act) => act.node === node && this.#is(act.message, due));
      const left = receivers.find((to) => to !== node && sent.every((act) => act.to !== to));
      if (signers.length < needed || left === undefined) continue;
      // A replica that has asked for the next view takes no more part in this one.
      if (this.#hasLeftView(node, at?.event ?? 0)) return undefined;
      const held = `the ${kind}${signers.length > 1 ? 's' : ''} of ${signers.join(', ')}`;
      return {
        sentence:
          sent.length === 0
            ? `${node} has ${held} for "${this.#request.text}", and has sent no ${due} for it`
            : `${node} has sent its ${due} for "${this.#request.text}", but not to ${left}`,
        at: sent[0] ?? at,
        advice: DUTIES[due],
      };
    }
    return undefined;
  }

  /** The signers of the messages that a node has got or made, and the act that added the last signer. */
  #held(node: NodeId, kind: Kind): { signers: NodeId[]; at: Act<Pbft> | undefined } {
    const signers = new Set<NodeId>();
    let at: Act<Pbft> | undefined;
    for (const act of this.#cluster.acts) {
      if ((act.kind !== 'sent' && act.kind !== 'delivered') || act.node !== node) continue;
      if (!this.#is(act.message, kind) || signers.has(act.message.signer)) continue;
      signers.add(act.message.signer);
      at = act;
    }
    return { signers: [...signers].toSorted(), at };
  }

  #hasLeftView(node: NodeId, before: number): boolean {
    return this.#cluster
      .sent(({ message }) => message.kind === 'view-change')
      .some((act) => act.node === node && act.event <= before);
  }

  #is(message: PbftMessage, kind: Kind): boolean {
    if (message.kind !== kind) return false;
    const { signer, timestamp, signature } = this.#request;
    if (message.kind === 'request') return message.signature === signature;
    if (message.kind === 'reply')
      return message.client === signer && message.timestamp === timestamp;
    return 'digest' in message && message.view === 0 && message.digest === this.#digest;
  }
}
