// Part D: a client that has not begun needs the first step, whatever the test is about.

import type { Violation } from '@netsplit/harness';
import type { Service } from '../service.ts';
import type { Finding } from './explained.ts';

/** Finds a client that has an open command, and has never sent a message. */
export function neverAsked(cluster: Service, violation: Violation): Finding | undefined {
  const open = cluster.operations.find(({ answered }) => !answered);
  if (violation.kind !== 'stalled' || open === undefined) return undefined;
  if (cluster.sent(({ node }) => node === open.node).length > 0) return undefined;
  return {
    advice: `First make D1 pass: ${open.node} has asked no server, so it had no answers to count. In onRequest, ask all servers what the key holds.`,
  };
}
