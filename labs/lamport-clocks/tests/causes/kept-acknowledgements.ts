// Explains failures of contenders that keep acknowledgements back and send no releases (Ricart and Agrawala 1981).

import type { Act, OutputAct, StallCause } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Mutex } from '../../contract.ts';
import { handedOver, transmitted, type Carried } from './payloads.ts';

type Acts = readonly Act<Mutex>[];

const KEEP_BACK =
  'Without releases, an acknowledgement is a permission for one request. Keep it back exactly as long as a request of yours that waits or is inside comes first, by time and then by name. When you leave, try that rule on each request that you have kept: one process may have several.';
const COUNT_THEM =
  'Without releases, each request needs one acknowledgement of each other process. Count them for each process, and keep those that came early for your next request. Look whether you may enter after each acknowledgement, and when you leave.';

/** Whether nobody has sent a release, and a process has sent an acknowledgement as it left. */
export function keepsAcknowledgements(acts: Acts): boolean {
  const nodes = [...new Set(acts.map(({ node }) => node))];
  const sent = nodes.flatMap((from) => nodes.flatMap((to) => transmitted(acts, from, to)));
  // An acknowledgement without a request is more likely a release of the wrong kind.
  const eachHasARequest = nodes.every((from) =>
    nodes.every(
      (to) =>
        ofKind(transmitted(acts, from, to), 'acknowledge').length <=
        ofKind(handedOver(acts, to, from), 'request').length,
    ),
  );
  return (
    eachHasARequest &&
    ofKind(sent, 'release').length === 0 &&
    ofKind(sent, 'acknowledge').some(({ act }) =>
      leavings(acts, act.node).some(({ event }) => event === act.event),
    )
  );
}

/** Says which acknowledgement each of the earliest requests lacks. `firsts` are their processes: there are several in a tie. */
export function permissionMissing(
  acts: Acts,
  nodes: readonly NodeId[],
  firsts: readonly NodeId[],
): StallCause<Mutex> {
  const lacks: string[] = [];
  let at: Act<Mutex> | undefined;
  for (const node of firsts) {
    const served = leavings(acts, node);
    const silent = nodes.find(
      (peer) =>
        peer !== node &&
        ofKind(handedOver(acts, peer, node), 'acknowledge').length <= served.length,
    );
    const request = `its request no. ${served.length + 1}`;
    if (silent === undefined) {
      return {
        sentence: `${node} has all acknowledgements for ${request}`,
        at: served.at(-1),
        advice: COUNT_THEM,
      };
    }
    lacks.push(`${node} lacks the acknowledgement of ${silent} for ${request}`);
    at ??= leavings(acts, silent).at(-1);
  }
  return { sentence: lacks.join(', and '), at, advice: KEEP_BACK };
}

/** Says whether `other`, whose request still waits or is inside, had allowed this entry. */
export function permissionGiven(
  acts: Acts,
  { node, event }: OutputAct<Mutex, 'entered'>,
  other: NodeId,
): { readonly why: string; readonly advice: string } {
  const before = acts.filter((act) => act.event <= event);
  const served = leavings(before, node).length;
  const given = ofKind(transmitted(before, other, node), 'acknowledge')[served];
  const request = `request no. ${served + 1} of ${node}`;
  return given === undefined
    ? { why: `${other} had not acknowledged ${request}`, advice: COUNT_THEM }
    : { why: `${other} had acknowledged ${request} at #${given.act.event}`, advice: KEEP_BACK };
}

function ofKind(
  carried: readonly Carried<Mutex>[],
  kind: Carried<Mutex>['payload']['kind'],
): readonly Carried<Mutex>[] {
  return carried.filter(({ payload }) => payload.kind === kind);
}

function leavings(acts: Acts, node: NodeId): Acts {
  return acts.filter((act) => act.kind === 'output' && act.output === 'left' && act.node === node);
}
