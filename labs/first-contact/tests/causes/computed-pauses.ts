// Part A. Explains a pause that a client has computed from the count of its attempts.

import type { StopExplainer } from '@netsplit/harness';
import type { FirstContact } from '../../contract.ts';

export const WRITE_A_POWER =
  'To double it with each attempt, multiply it by 2 ** tries: in JavaScript ^ is no power, and << has only 32 bits.';

/** Finds a client that asked for a pause below 0 after many attempts. */
export const pauseOverflows: StopExplainer<FirstContact> = (cluster, { sentence }) => {
  const attempts = cluster.sent(({ node }) => node === 'c1');
  const at = attempts.at(-1);
  // Only an overflow gives millions of milliseconds below 0.
  if (at === undefined || !/setTimer\(.*, -\d{7,}\)/.test(sentence)) return undefined;
  return {
    sentence: `c1 had sent ${attempts.length} messages by then`,
    at,
    advice: `A pause that grows may overflow before its limit applies. ${WRITE_A_POWER}`,
  };
};
