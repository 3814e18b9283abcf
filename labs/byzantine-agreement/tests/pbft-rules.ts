// The invariants of parts C and D. They judge each node's own steps, so a failure begins at the first wrong message.

import {
  type Act,
  type Cluster,
  invariant,
  type Invariant,
  onlyOwnersSign,
} from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Pbft } from '../contract.ts';
import { type ClientRequest, groupOf, type PbftMessage } from '../given.ts';
import { withQuorumAdvice } from './causes/quorum-advice.ts';
import { Evidence } from './evidence.ts';
import { isGenuine, shortfall } from './flaws.ts';
import { misfit } from './form.ts';
import { objectionTo } from './objections.ts';
import { type Objection, RULES, SENDER_ADVICE } from './pbft-rule-texts.ts';
import { isTraitor } from './traitors.ts';

/** Follows the acts of one node. */
class Audit {
  readonly #known: Evidence;
  /** The signatures of the messages that it has sent. Sending one again is always allowed. */
  readonly #sent = new Set<string>();
  /** For a client: the texts that it was asked to append, by request, and the signed requests that it has answered. */
  readonly #asked = new Map<string, string>();
  readonly #answered = new Set<ClientRequest>();
  /** The event of its latest message. In any other event, a replica acts on a timer. */
  #lastDelivery: number | undefined;

  constructor(known: Evidence) {
    this.#known = known;
  }

  see(act: Act<Pbft>): Objection | undefined {
    if (act.kind === 'sent') {
      const objection = this.#onSent(act.message);
      return objection && withQuorumAdvice(objection, act.event !== this.#lastDelivery);
    }
    if (act.kind === 'responded')
      return this.#onAnswer(this.#asked.get(act.id), act.response?.result);
    if (act.kind === 'delivered') {
      this.#known.add(act.message);
      this.#lastDelivery = act.event;
    }
    if (act.kind === 'requested' && act.request.kind === 'append')
      this.#asked.set(act.id, act.request.text);
    return undefined;
  }

  #onSent(message: PbftMessage): Objection | undefined {
    if (this.#sent.has(message?.signature) && isGenuine(message)) return undefined;
    const field = misfit(message, String(message?.kind), 'message');
    if (field === 'message') return ['form', 'sent a message of an unknown kind'];
    if (field !== undefined)
      return ['form', `sent a ${message.kind} in which ${field} is missing or has a wrong type`];
    const known = this.#known;
    if (message.signer !== known.node) return undefined;
    if (!isGenuine(message))
      return ['form', `sent a ${message.kind} that changed after it was signed`];
    this.#sent.add(message.signature);
    const objection =
      message.kind === 'request' ? this.#onRequest(message) : objectionTo(message, known);
    known.add(message);
    return objection;
  }

  #onRequest({ text, timestamp }: ClientRequest): Objection | undefined {
    const earlier = this.#known.own('request');
    const last = earlier.at(-1)?.timestamp ?? 0;
    const deed = `signed "${text}" with the timestamp ${timestamp}`;
    const { group, node } = this.#known;
    if (group.replicas.includes(node))
      return ['timestamps', `${deed}, but it is a replica`, SENDER_ADVICE.request];
    if (timestamp <= last) return ['timestamps', `${deed}, which is not above ${last}`];
    const asked = [...this.#asked.values()].filter((one) => one === text).length;
    if (earlier.filter((one) => one.text === text).length < asked) return undefined;
    return [
      'timestamps',
      `${deed}: the replicas will append it more often than the client was asked to`,
    ];
  }

  #onAnswer(text: string | undefined, result: string): Objection | undefined {
    const { group, node } = this.#known;
    const request = this.#known
      .own('request')
      .find((one) => one.text === text && !this.#answered.has(one));
    if (request === undefined) return this.#onUnsentAnswer(text, result);
    this.#answered.add(request);
    const few = shortfall(
      group,
      [group.f + 1, 'matching replies'],
      this.#known.all('reply').toReversed(),
      (one) => {
        if (one.client !== node) return `is for ${one.client}`;
        if (one.timestamp !== request.timestamp) return 'has another timestamp';
        return one.result === result ? undefined : 'has another result';
      },
    );
    return few ? ['answer', `answered "${result}", but it has ${few}`] : undefined;
  }

  #onUnsentAnswer(text: string | undefined, result: string): Objection {
    const deed = `answered "${result}" without a new request for "${text}"`;
    const open = this.#known.own('request').find((one) => !this.#answered.has(one));
    if (open === undefined) return ['timestamps', deed];
    return [
      'timestamps',
      `${deed}. It has sent a request for "${open.text}", and has not answered that one`,
      'Respond with the id of the request that you have sent, and take that one out of the queue.',
    ];
  }
}

type Judge = (act: Act<Pbft>) => Objection | undefined;

/** All rules of a cluster share one judge, which looks at each act once. */
const judges = new WeakMap<Cluster<Pbft>, Judge>();

function judgeOf(cluster: Cluster<Pbft>): Judge {
  const audits = new Map<NodeId, Audit>();
  const verdicts = new Map<Act<Pbft>, Objection | null>();
  return (act) => {
    const verdict = verdicts.get(act);
    if (verdict !== undefined) return verdict ?? undefined;
    const { node } = act;
    const audit = audits.get(node) ?? new Audit(new Evidence(node, groupOf(cluster.nodes)));
    audits.set(node, audit);
    const found = cluster.spec.nodes[node] === 'puppet' ? undefined : audit.see(act);
    // A liar may get its own lies back, so its votes prove nothing about its code.
    const objection =
      found && (found[0] === 'form' || !isTraitor(cluster, node)) ? found : undefined;
    verdicts.set(act, objection ?? null);
    return objection;
  };
}

export const pbftRules: readonly Invariant<Pbft>[] = [
  ...Object.entries(RULES).map(([name, [rule, advice]]) =>
    invariant<Pbft>(
      rule,
      (report, cluster) => {
        const judge = judges.get(cluster) ?? judgeOf(cluster);
        judges.set(cluster, judge);
        return (act) => {
          const objection = judge(act);
          if (objection?.[0] === name)
            report(`${act.node} ${objection[1]}`, undefined, objection[2]);
        };
      },
      { advice },
    ),
  ),
  onlyOwnersSign(),
];

/** Part C has no checkpoints, and so no water marks. */
export const normalCaseRules = pbftRules.filter(({ rule }) => rule !== RULES.window[0]);
