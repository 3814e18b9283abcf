// Shortens the advice of E2 to the rules that counted in the period before the wrong one.

import { explained as withExplainers, type Explainer, type LabTest } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { ACK_WITHIN_MS, PERIOD_MS } from '../../given.ts';
import { COUNT_THE_HEALTH } from '../part-e/health.ts';
import { WORST_HEALTH } from '../part-e/ruined-health.ts';
import { explained } from './explained.ts';

const WRONG_TIME = /^(\S+) .*?(waited|lasted) (\d+) ms.*?\. Before that period, (.*?), so /;

/** The words in which a report tells of an event, and the rule for that event. */
const RULES = [
  [
    'had answered',
    'An acked probe takes away 1, down to 0, directly or through a proxy, however many acks came.',
  ],
  [
    'another life',
    'An ack of another life need not answer your probe, but the proxy that forwards it is not silent.',
  ],
  ['no proxy had been asked', 'A failed probe without a proxy costs 1.'],
  [
    'every proxy had sent a nack',
    "A failed probe whose proxies all sent a nack costs 1 by the paper's rule, and nothing by memberlist's.",
  ],
  [
    'neither ack nor nack',
    "A failed probe with silent proxies costs 1 by the paper's rule, and 1 more for their silence. By memberlist's it costs 1 for each of them. Only an ack or a nack with the number of this probe ends the silence of a proxy.",
  ],
  [
    'had to refute',
    'Add 1 for each suspicion of yourself that you refute, and nothing when you hear it again.',
  ],
  ['a new name', 'A new name may keep the health, set it to 0, or cost 1.'],
] as const;

const SET_THE_TIMERS =
  'Change the health first. Then set the timer of the period to PERIOD_MS * (health + 1), and that for the ack with the same health.';

/** Has a finding only if the report still has the whole list of rules, so no other explainer has found a cause. */
const rulesThatCounted: Explainer<Swim> = (_cluster, { sentence, advice }) => {
  // If the other rule fits this period, the mistake may be in an earlier one.
  if (advice?.includes(COUNT_THE_HEALTH) !== true || sentence.includes('the other rule'))
    return undefined;
  const [, node, timer, ms, story = ''] = WRONG_TIME.exec(sentence) ?? [];
  const shown = Number(ms) / (timer === 'waited' ? ACK_WITHIN_MS : PERIOD_MS) - 1;
  const before = Number(/^its health had been (\d+),/.exec(story)?.[1]);
  if (!Number.isInteger(shown) || Number.isNaN(before)) return undefined;
  const fact = `That is the ${timer === 'waited' ? 'wait' : 'period'} for a health of ${shown}.`;
  if (shown > WORST_HEALTH)
    return {
      advice: `${fact} The worst health is ${WORST_HEALTH}: limit it each time that it changes. ${SET_THE_TIMERS}`,
    };
  // The paper allows this point. So the wait is wrong only because an earlier period has ruled the paper out.
  if (timer === 'waited' && shown === before + 1 && story.endsWith('every proxy had sent a nack'))
    return {
      sentence: `That wait fits the paper's rule, but an earlier period of ${node} was too short for that rule`,
      advice: `If you follow the paper, your periods grow less than your wait. ${SET_THE_TIMERS} If you follow memberlist, a failed probe costs nothing if each proxy sent a nack.`,
    };
  const rules = RULES.filter(([words]) => story.includes(words)).map(([, rule]) => rule);
  const floor = before === 0 && shown === 0 ? ['Earlier acks never take the health below 0.'] : [];
  return {
    advice: `${fact} ${[...rules, ...floor].join(' ')} Nothing else counted in that period: a ping for another member changes nothing. ${SET_THE_TIMERS}`,
  };
};

/** This is not in `by-test.ts`: after a change there, the record of failures runs the tests of all parts again. */
export const explainedPartE: readonly LabTest[] = explained.partE.flatMap((test) =>
  test.id === 'E2' ? withExplainers([test], rulesThatCounted) : test,
);
