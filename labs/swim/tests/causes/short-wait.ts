import type { Explainer } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { spreadRounds } from '../../given.ts';
import { periods } from '../group.ts';

/** The test failed at the first confirmation of the run, so all nodes were members, and it came too early. */
export const shortWait: Explainer<Swim> = (cluster, { event }) => {
  const said = cluster.outputs('believes');
  const end = said.find(({ data }) => data.state === 'confirmed');
  if (end === undefined || end.event !== event) return undefined;
  const { member, incarnation } = end.data;
  const suspicions = said.filter(
    (act) =>
      act.node === end.node &&
      act.event < end.event &&
      act.data.member === member &&
      act.data.state === 'suspect',
  );
  const start = suspicions.find(({ data }) => data.incarnation === incarnation);
  const dueMs = periods(spreadRounds(cluster.nodes.length));
  // A member that counts its periods may be early by a part of one.
  if (start === undefined || end.atMs - start.atMs >= dueMs - periods(1)) return undefined;
  const older = suspicions.findLast((act) => act.event < start.event);
  const sentence = `${end.node} suspected incarnation ${incarnation} of ${member} at #${start.event}, and confirmed it after ${Math.round(end.atMs - start.atMs)} ms instead of ${dueMs}`;
  const advice = 'Each suspicion waits spreadRounds(n) periods.';
  if (older === undefined) return { sentence, advice };
  return {
    sentence: `${sentence}. It had suspected incarnation ${older.data.incarnation} at #${older.event}`,
    advice: `${advice} Check that a refutation ends the old wait, and that a suspicion of a greater incarnation begins a new one.`,
  };
};
