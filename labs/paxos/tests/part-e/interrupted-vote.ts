// Part E: a replica crashes after each effect of its vote for an owner's command.

import { explainedTest, type Explainer, labTest, type LabTest } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { expectAnAnswer } from '../by-hand.ts';
import { append } from '../log-cluster.ts';
import { withEachCrash } from '../several-parts/interrupted-saves.ts';
import { COORDINATED, turnCluster } from '../turn-laws.ts';

const sentBeforeSaved: Explainer<ReplicatedLog> = ({ acts }) => {
  const crash = acts.find(({ kind }) => kind === 'crashed');
  const done = acts.filter(({ event }) => event === crash?.event);
  const at = done.find(({ kind }) => kind === 'sent');
  if (at === undefined || done.some(({ kind }) => kind === 'synced')) return undefined;
  return {
    sentence: `r3 had sent a message in #${at.event}, and crashed before a sync`,
    at,
    advice:
      'Save a vote before you send it. The owner counts that vote, so a revoker has to find it after a restart.',
  };
};

const voter = labTest<ReplicatedLog>({
  id: 'E45',
  title: 'a replica that crashes while it votes keeps to what it has sent',
  reading: COORDINATED,
  guide: 'First make E6 pass.',
  run: async (subject) => {
    const calm = turnCluster(subject);
    await expectAnAnswer(calm);
    withEachCrash(subject, calm.spec, (hand, interrupt) => {
      hand.ask('r1', append('x', 'a'));
      interrupt('r3', () => hand.roundTrip('r1', 'r3'));
      hand.ask('r2', append('x', 'b'));
      hand.roundTrip('r2', 'r3');
      hand.wake('r2');
      for (let trip = 0; trip < 2; trip++) hand.roundTrip('r2', 'r3');
    });
  },
});

export const interruptedVoter: LabTest = explainedTest(voter, sentBeforeSaved);
