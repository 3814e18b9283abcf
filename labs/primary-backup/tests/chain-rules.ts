// The rules of chains, checked on the outputs of the master and the servers.

import { invariant } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { PrimaryBackup } from '../contract.ts';
import { type ChainAct, toldChain } from './chain.ts';

const chainsFollowEachOther = invariant<PrimaryBackup>(
  'each chain has the next number, and each of its servers once',
  (report) => {
    let before: ChainAct | undefined;
    return (act) => {
      if (act.kind !== 'output' || act.output !== 'chain') return;
      const { number, servers } = act.data;
      const due = (before?.data.number ?? 0) + 1;
      if (number !== due)
        report(`${toldChain(act)} begins after ${toldChain(before)}: ${due} is due`);
      if (servers.length === 0) report(`chain ${number} has no servers`);
      if (new Set(servers).size < servers.length) report(`${toldChain(act)} has a server twice`);
      before = act;
    };
  },
  {
    advice:
      'Each new chain has the number after that of the last one. Take out who has failed, add a server at the end only if it is not in the chain, and keep the last server.',
  },
);

const EARLIER_PLACE =
  'The state of an earlier place lacks the writes since. Let each ping name the place for which the server has the state, and let the master compare that with its present place. A server may miss the chain that took it out: it has to see from any later chain that its place is new.';

const theHeadHasTheState = invariant<PrimaryBackup>(
  'a new server becomes head only when it has the whole state',
  (report) => {
    let isFirst = true;
    /** The servers that have copied the state since they came into the chain, and the first head, which had no state to copy. */
    let complete = new Set<NodeId>();
    /** Server → the event of its last `joined`. */
    const copies = new Map<NodeId, number>();
    /** Server → the chain that last took it out. */
    const removals = new Map<NodeId, ChainAct>();
    return (act) => {
      if (act.kind !== 'output') return;
      if (act.output === 'joined') {
        complete.add(act.node);
        copies.set(act.node, act.event);
      }
      if (act.output !== 'chain') return;
      const { servers } = act.data;
      const [head = ''] = servers;
      if (!isFirst && !complete.has(head)) {
        const sentence = `${head} is the head of ${toldChain(act)}, and has not said that it took over the state since it came into the chain`;
        const [copy, removal] = [copies.get(head), removals.get(head)];
        if (copy === undefined || removal === undefined) report(sentence);
        else {
          const earlier = `Its 'joined' at #${copy} was for an earlier place, which it lost in chain ${removal.data.number} (#${removal.event})`;
          report(`${sentence}. ${earlier}`, act, EARLIER_PLACE);
        }
      }
      if (isFirst) complete.add(head);
      isFirst = false;
      for (const server of complete) if (!servers.includes(server)) removals.set(server, act);
      complete = new Set([...complete].filter((server) => servers.includes(server)));
    };
  },
  {
    advice:
      "A new server gets its place behind the tail, and so does one that has come back. The servers that stay keep their order. If the next head would lack the state, the chain stays as it is. The tests see a copy of the state only by output('joined', { chain }).",
  },
);

export const chainRules = [chainsFollowEachOther, theHeadHasTheState];
