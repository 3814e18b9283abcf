// Groups the acts of a run into steps: all that one server did in one event.

import type { DeliveredAct, SentAct } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Raft } from '../../contract.ts';
import type { Message } from '../../given.ts';
import type { RaftAct, RaftCluster } from '../raft-cluster.ts';

export interface Step {
  readonly node: NodeId;
  readonly event: number;
  readonly atMs: number;
  readonly acts: readonly RaftAct[];
}

/** An act that breaks a rule of the handout, or after which a server left out what the handout asks for. */
export interface WrongStep {
  readonly sentence: string;
  readonly at: RaftAct;
  readonly advice: string;
}

/** Gets each step of one run, in order. */
export type StepCheck = (step: Step) => WrongStep | undefined;

type OfKind<Kind> = { readonly message: Extract<Message, { readonly kind: Kind }> };
export type Sent<Kind extends Message['kind']> = SentAct<Raft> & OfKind<Kind>;
export type Got<Kind extends Message['kind']> = DeliveredAct<Raft> & OfKind<Kind>;

export function stepsOf(cluster: RaftCluster): readonly Step[] {
  const steps: (Step & { readonly acts: RaftAct[] })[] = [];
  for (const act of cluster.acts) {
    const { node, event, atMs } = act;
    const last = steps.at(-1);
    if (last?.event === event && last.node === node) last.acts.push(act);
    else steps.push({ node, event, atMs, acts: [act] });
  }
  return steps;
}

/** The acts of one node from an event on. */
export function actsOf(cluster: RaftCluster, node: NodeId, from = 0): Pick<Step, 'acts'> {
  return { acts: cluster.acts.filter((act) => act.node === node && act.event >= from) };
}

/** The messages of one kind that were sent in a step, or in a whole run. */
export function sentIn<Kind extends Message['kind']>(
  { acts }: Pick<Step, 'acts'>,
  kind: Kind,
): Sent<Kind>[] {
  return acts.filter((act): act is Sent<Kind> => act.kind === 'sent' && act.message.kind === kind);
}

/** The messages of one kind that arrived in a step, or in a whole run. */
export function gotIn<Kind extends Message['kind']>(
  { acts }: Pick<Step, 'acts'>,
  kind: Kind,
): Got<Kind>[] {
  return acts.filter(
    (act): act is Got<Kind> => act.kind === 'delivered' && act.message.kind === kind,
  );
}
