// Finds the step at which a remove of B13 or a write of F6 was lost. No verdict depends on it.

import type { Explainer } from '@netsplit/harness';
import type { Crdts } from '../../contract.ts';
import { shownBy } from '../replicas.ts';
import { told } from '../specifications.ts';
import { logsOnlyGrow } from '../todo-rules.ts';
import { changesOfDisks } from '../disk-changes.ts';

const SAME_CONTEXT =
  'A remove makes no dot, so two states with the same context may differ. Merge a state even if its context has nothing new. If you compare digests or versions before you send, they must cover the dots of the elements.';

/** For the scenes in which each replica that adds milk does so concurrently. The others have advice of their own. */
export const survivingAdd: Explainer<Crdts> = (cluster, { sentence }) => {
  if (!/instead of \[\]: .*each (replica )?added milk/.test(sentence)) return undefined;
  const [remove, ...others] = cluster.operations.filter(({ request }) => request.kind === 'remove');
  if (remove === undefined) return undefined;
  if (others.length > 0)
    return {
      advice: `Each side has removed the dot that the other side still has, so a merge must drop both, although both sides have milk. Decide for each dot, and not for each element. ${SAME_CONTEXT}`,
    };
  const { node } = remove;
  const shown = shownBy(cluster, node);
  if (shown === undefined) return undefined;
  if (told(shown.data?.value) === told([]))
    return { sentence: `The remove has worked only at ${node}`, advice: SAME_CONTEXT };
  return {
    sentence: `Milk came back at ${node} in #${shown.event}, so the remove has missed an add`,
    at: shown,
    advice: `Look at the state of ${node} before its remove: milk needs the dots of both adds. If it has only one, keep the result of every merge, even if the value stays the same. If it has both, the remove must drop both, and keep them in the context.`,
  };
};

/** The handler that crashed had changed the disk, so the one that first saved the write is not to blame. */
export const lostInLaterSave: Explainer<Crdts> = (cluster, violation) => {
  if (violation.kind !== 'invariant' || violation.rule !== logsOnlyGrow.rule) return undefined;
  const start = cluster.acts.find(({ event }) => event === violation.event);
  if (start?.kind !== 'started') return undefined;
  const own = cluster.acts.filter(({ node, event }) => node === start.node && event < start.event);
  const crash = own.findLast(({ kind }) => kind === 'crashed');
  const kinds = own.filter(({ event }) => event === crash?.event).map(({ kind }) => kind);
  if (crash === undefined || !changesOfDisks(cluster).has(crash.event)) return undefined;
  if (!kinds.includes('synced') || kinds.includes('output')) return undefined;
  return {
    sentence: `In #${crash.event}, it had synced another change, and crashed before the end of that handler`,
    advice: `Look at the disk after #${crash.event}. If the lost entry is not there, that handler saves in several steps: write the tentative and the committed writes, and then sync once. If it is there, onStart does not read it.`,
  };
};
