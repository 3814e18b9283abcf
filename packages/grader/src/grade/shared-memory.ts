import { LabFailure, type LabTest } from '@netsplit/harness';
import { MOST_NODE_PROCESSES } from '../jail/jailed-subject.ts';
import type { CodeHost, OpenHost } from './code-host.ts';

/** Aborts a test whose cluster is too large. */
class TooLarge extends Error {}

/**
 * Whether a test runs the same with a process for each node as with one process for all. It does not if nodes
 * share memory instead of sending messages. Compares the first case.
 *
 * @returns undefined if the test has no clusters, or they are too large to compare
 * @throws {JailUnavailable} if the machine cannot start the processes
 */
export async function runsSameInSeparateProcesses(
  test: LabTest,
  seed: number,
  open: OpenHost,
): Promise<boolean | undefined> {
  const together = await fingerprintIn(await open(), test, seed);
  if (together === undefined) return undefined;
  const apart = await open({ hasProcessPerNode: true });
  const separate = await fingerprintIn(apart, test, seed);
  if (apart.unavailable !== undefined) throw apart.unavailable;
  return separate === undefined ? undefined : together === separate;
}

async function fingerprintIn(
  host: CodeHost,
  test: LabTest,
  seed: number,
): Promise<string | undefined> {
  const subject: typeof host.subject = {
    ...host.subject,
    cluster: (spec, place) => {
      if (Object.keys(spec.nodes).length > MOST_NODE_PROCESSES) throw new TooLarge();
      return host.subject.cluster(spec, place);
    },
  };
  host.begin(false);
  try {
    const options = { seed, runs: 1, shrink: false, checksNeeds: false };
    const { clusters, fingerprint } = await test.run(subject, options);
    return clusters === 0 ? undefined : fingerprint;
  } catch (error) {
    if (!(error instanceof LabFailure)) throw error;
    if (error.violation.kind === 'test-error') return undefined;
    return error.ran.fingerprint;
  } finally {
    host.close();
  }
}
