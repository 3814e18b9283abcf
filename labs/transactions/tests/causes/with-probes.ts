// Part G. Adds the result of probes to a stall whose cause is general. An explainer comes too late for that: the nodes are gone by then.

import type { LabTest, StallCause, Subject } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import type { Asked, Run } from '../run.ts';
import { ON_LOCKS } from './group-traffic.ts';
import { probedKeys } from './probed-keys.ts';

type Cause = StallCause<Transactions> | undefined;

/** Before that, a handler may simply be missing. The harness finds such a handler, if the cause has no advice. */
const LEAST_ANSWERS = 2;

function isGeneral({ operations }: Run, cause: Cause): boolean {
  if (cause?.advice !== undefined) return cause.advice.endsWith(ON_LOCKS);
  return operations.filter(({ answered }) => answered).length >= LEAST_ANSWERS;
}

/** The open transaction that the goal names, or else the oldest. */
function awaitedBy({ operations }: Run, what: string): Asked | undefined {
  const open = operations.filter((one) => one.wantsAnswer && !one.answered && !one.abandoned);
  return open.find(({ id }) => what.split(' ').includes(id)) ?? open[0];
}

function withProbe(cluster: Run, what: string, told: Cause): Cause {
  const asked = awaitedBy(cluster, what);
  if (asked === undefined || told === undefined) return told;
  // A cause that marks only the request tells the scene, and nothing of this run.
  if (told.at !== asked && !isGeneral(cluster, told)) return told;
  const probed = probedKeys(cluster, asked);
  if (probed === undefined) return told;
  // The holder of a lock may itself wait for a message, so the advice on the groups' traffic stays.
  const onTraffic = told.advice?.endsWith(ON_LOCKS) === true ? told.advice : ON_LOCKS;
  const advice = probed.advice.replace(ON_LOCKS, () => onTraffic);
  return { ...told, sentence: `${told.sentence}. ${probed.sentence}`, advice };
}

/** The same test. The probes run only after the time of a goal has passed, so they change no verdict. */
export function withProbes(test: LabTest): LabTest {
  const run: LabTest['run'] = (subject, options) => {
    let hasStalled = false;
    const cluster: Subject['cluster'] = (spec, place) => {
      const made = subject.cluster(spec, place);
      // The smaller tests that run after a failure keep their own advice.
      if (hasStalled) return made;
      const own = made as Run;
      const runUntil = own.runUntil.bind(own);
      own.runUntil = (goal, wait) =>
        runUntil(goal, {
          ...wait,
          cause: () => {
            hasStalled = true;
            return withProbe(own, wait.what, wait.cause?.());
          },
        });
      return made;
    };
    return test.run({ ...subject, cluster }, options);
  };
  return { ...test, run };
}
