// The messages that puppets send in parts C and D. Unless a function says otherwise, there are four replicas.

import type { NodeId } from '@netsplit/simulator';
import {
  type Assignment,
  type Certificate,
  type Checkpoint,
  type ClientRequest,
  type Commit,
  digestOf,
  emptyService,
  type NewView,
  type PbftMessage,
  perform,
  type Prepare,
  type PrePrepare,
  type ViewChange,
} from '../given.ts';
import { signAs } from './signatures.ts';

const primary = (view: number): NodeId => `s${(view % 4) + 1}`;

export function request(text: string, timestamp = 1, client = 'c1'): ClientRequest {
  return signAs(client, { kind: 'request', timestamp, text });
}

export const A = request('a');
export const B = request('b', 1, 'c2');

/** The n-th request of a client that appends the alphabet. */
export const letter = (n: number): ClientRequest => request(String.fromCharCode(96 + n), n);

export function proposal(sequence: number, asked: ClientRequest | null, view = 0): PrePrepare {
  return signAs(primary(view), {
    kind: 'pre-prepare',
    view,
    sequence,
    digest: digestOf(asked),
    request: asked,
  });
}

/** The pre-prepare that gives the n-th letter the number n. */
export const nth = (n: number): PrePrepare => proposal(n, letter(n));

export function prepares({ view, sequence, digest }: Assignment, ...by: NodeId[]): Prepare[] {
  return by.map((signer) => signAs(signer, { kind: 'prepare', view, sequence, digest }));
}

export function commits({ view, sequence, digest }: Assignment, ...by: NodeId[]): Commit[] {
  return by.map((signer) => signAs(signer, { kind: 'commit', view, sequence, digest }));
}

/** All that s2 or s3 needs to commit a request as a backup. */
export function phases(one: PrePrepare): PbftMessage[] {
  return [one, ...prepares(one, 's4'), ...commits(one, 's1', 's4')];
}

/** Checkpoints after the first letters of the alphabet. */
export function checkpoints(sequence: number, ...by: NodeId[]): Checkpoint[] {
  const state = Array.from({ length: sequence }, (_, at) => letter(at + 1)).reduce(
    perform,
    emptyService(),
  );
  return by.map((signer) => signAs(signer, { kind: 'checkpoint', sequence, state }));
}

/** A certificate without a signature of s3, the replica under test. */
export function certificate(prePrepare: PrePrepare): Certificate {
  const backups = ['s1', 's2', 's4'].filter((one) => one !== prePrepare.signer);
  return { prePrepare, prepares: prepares(prePrepare, ...backups) };
}

export function viewChange(
  by: NodeId,
  view: number,
  certificates: readonly Certificate[] = [],
  proof: readonly Checkpoint[] = [],
): ViewChange {
  const sequence = proof[0]?.sequence ?? 0;
  return signAs(by, { kind: 'view-change', view, sequence, checkpoints: proof, certificates });
}

export function newView(
  view: number,
  viewChanges: readonly ViewChange[],
  prePrepares: readonly PrePrepare[] = [],
): NewView {
  return signAs(primary(view), { kind: 'new-view', view, viewChanges, prePrepares });
}

/** The message with other fields, signed anew. */
export function amended<Message extends PbftMessage>(
  message: Message,
  fields: Partial<Message>,
): Message {
  const changed = { ...message, ...fields };
  return signAs(changed.signer, changed);
}

export function forged<Message extends PbftMessage>(message: Message): Message {
  return { ...message, signature: 'forged' };
}

/** The message in another node's name, with its old signature. */
export function relabelled<Message extends PbftMessage>(message: Message, signer: NodeId): Message {
  return { ...message, signer };
}
