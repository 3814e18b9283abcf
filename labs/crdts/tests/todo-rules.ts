// The rules of part F. The test executes each log that a device outputs, and compares the logs of all devices.

import { invariant, type Invariant, type OutputAct } from '@netsplit/harness';
import type { NodeId, RequestId } from '@netsplit/simulator';
import type { Crdts, Outputs, Task, TodoUpdate, TodoWrite } from '../contract.ts';
import { PRIMARY } from '../given.ts';
import { expectedTasks } from './part-f/spoiler-of-f1.ts';
import { fail, type Objection, type Replicas } from './replicas.ts';

export type Listing = Outputs['lists'];

export const plan = (title: string, ...hours: readonly number[]): TodoUpdate => ({
  kind: 'plan',
  title,
  hours,
});

export function toldTasks(tasks: unknown): string {
  if (!Array.isArray(tasks)) return 'no list';
  return `[${tasks.map((task: Task | null) => `${toldTitle(task?.title)} at ${JSON.stringify(task?.hour)}`).join(', ')}]`;
}

export function toldWrite({ device, update }: TodoWrite): string {
  if (update.kind === 'undo') return `${device} undoes`;
  return update.kind === 'finish'
    ? `${device} finishes ${toldTitle(update.title)}`
    : `${device} plans ${toldTitle(update.title)} at ${update.hours.join(' or ')}`;
}

/** Quotes a title unless it is one word. */
function toldTitle(title: string | undefined): string {
  return /^\w+$/.test(String(title)) ? String(title) : JSON.stringify(title);
}

function writeOf(cluster: Replicas, id: RequestId | undefined): TodoWrite | undefined {
  const operation = cluster.operations.find((one) => one.id === id);
  if (operation === undefined) return undefined;
  const { node: device, request: update } = operation;
  return update.kind === 'plan' || update.kind === 'finish' || update.kind === 'undo'
    ? { device, update }
    : undefined;
}

function nameOf(cluster: Replicas, id: RequestId | undefined): string {
  const write = writeOf(cluster, id);
  return `write ${id}${write === undefined ? '' : ` (${toldWrite(write)})`}`;
}

export function isListing(data: Listing | null): data is Listing {
  return Array.isArray(data?.committed) && Array.isArray(data.tentative);
}

function logOf(listing: Listing | undefined): readonly RequestId[] {
  return listing === undefined ? [] : [...listing.committed, ...listing.tentative];
}

export function listedBy(cluster: Replicas, node: NodeId): OutputAct<Crdts, 'lists'> | undefined {
  return cluster.outputs('lists').findLast((act) => act.node === node);
}

export function expectListed(cluster: Replicas, node: NodeId, tasks: string, why: string): void {
  const at = listedBy(cluster, node);
  const listed = toldTasks(at?.data.tasks);
  if (listed !== tasks)
    fail(cluster, { sentence: `${node} lists ${listed} instead of ${tasks}: ${why}`, at });
}

/** Returns a sentence, perhaps with its own advice, if a new output breaks a rule. `before` has the previous output of each device. */
type Judge = (
  node: NodeId,
  listing: Listing,
  before: ReadonlyMap<NodeId, Listing>,
) => string | { readonly sentence: string; readonly advice: string } | undefined;

function logRule(
  rule: string,
  advice: string,
  judgeOf: (cluster: Replicas) => Judge,
): Invariant<Crdts> {
  return invariant<Crdts>(
    rule,
    (report, cluster) => {
      const judge = judgeOf(cluster);
      const before = new Map<NodeId, Listing>();
      return (act) => {
        if (act.kind !== 'output' || act.output !== 'lists') return;
        if (!isListing(act.data)) {
          report(
            `the output of ${act.node} lacks the committed or the tentative writes`,
            act,
            'Output both as arrays of request ids.',
          );
          return;
        }
        const objection = judge(act.node, act.data, before);
        if (typeof objection === 'string') report(objection);
        else if (objection !== undefined) report(objection.sentence, act, objection.advice);
        before.set(act.node, act.data);
      };
    },
    { advice },
  );
}

const listFollowsLog = logRule(
  'the list is the result of the committed writes and then the tentative ones, each once',
  'First make F1 pass: the list is that of todoList. Ignore writes that you have, and take a write out of the tentative ones when it commits. Execute the whole log again when its order changes.',
  (cluster) => (node, listing) => {
    const log = logOf(listing);
    for (const [index, id] of log.entries()) {
      if (writeOf(cluster, id) === undefined)
        return `the log of ${node} has ${JSON.stringify(id)}, which is not the id of an update`;
      if (log.indexOf(id) !== index) return `the log of ${node} has ${nameOf(cluster, id)} twice`;
    }
    const expected = toldTasks(expectedTasks(log.flatMap((id) => writeOf(cluster, id) ?? [])));
    return toldTasks(listing.tasks) === expected
      ? undefined
      : `${node} lists ${toldTasks(listing.tasks)}, but its log gives ${expected}`;
  },
);

export const logsOnlyGrow = logRule(
  'a device forgets no write and no commit that it has listed',
  'Write and sync the log before you output it. A late message may know less than you do, and an undo is a new write that leaves the old one in the log.',
  (cluster) => (node, listing, before) => {
    const log = logOf(listing);
    const lost = logOf(before.get(node)).find((id) => !log.includes(id));
    if (lost !== undefined) {
      const first = cluster
        .outputs('lists')
        .find((act) => act.node === node && logOf(act.data).includes(lost));
      return `${node} has lost ${nameOf(cluster, lost)}, which it listed in #${first?.event}`;
    }
    const reopened = before.get(node)?.committed[listing.committed.length];
    return reopened === undefined
      ? undefined
      : `${node} had committed ${nameOf(cluster, reopened)}, and now has fewer commits`;
  },
);

const oneCommitOrder = logRule(
  'all devices commit the same writes in the same order',
  'Only the primary commits. It appends to the committed writes, saves them before it sends them, and never sorts them again. A commit names exactly one write: two devices may make the same update, with the same number.',
  (cluster) =>
    (node, { committed }, before) => {
      for (const [other, theirs] of before) {
        const at = committed.findIndex((id, index) => id !== (theirs.committed[index] ?? id));
        if (at >= 0)
          return `commit ${at + 1} is ${nameOf(cluster, committed[at])} at ${node}, but was ${nameOf(cluster, theirs.committed[at])} at ${other}`;
      }
      return undefined;
    },
);

/**
 * A device may send a write and crash before it outputs it. The writes that it gets after that crash are no causes of this one.
 * Undefined if the device has not crashed since the request.
 */
function logBeforeCrash(cluster: Replicas, id: RequestId): readonly RequestId[] | undefined {
  const request = cluster.acts.find((act) => act.kind === 'requested' && act.id === id);
  if (request === undefined) return undefined;
  const crash = cluster.acts.find(
    ({ kind, node, event }) =>
      kind === 'crashed' && node === request.node && event >= request.event,
  );
  if (crash === undefined) return undefined;
  const logs = cluster
    .outputs('lists')
    .filter(
      ({ node, event, data }) => node === crash.node && event <= crash.event && isListing(data),
    )
    .map(({ data }) => logOf(data));
  return logs.findLast((log) => !log.includes(id)) ?? [];
}

const LATER_TIME =
  'Give a write a timestamp above all that the device has, also above received and committed ones, whatever its clock says. Compare timestamps as numbers: as text, 10 sorts before 9.';
const COMMIT_IN_ORDER = `${PRIMARY} commits the writes of a message in the order of their timestamps. If it does, look at the timestamps.`;
const WRITE_SKIPPED =
  'Send a peer all writes that it lacks in one message, whichever device made them. If the message had the earlier write, the receiver took it for a copy. Two writes may have the same timestamp or the same update. Compare whole ids: in a joined text, r10 passes for r1.';

const causalOrder = logRule(
  'a write comes after all writes that its device had when it accepted it',
  LATER_TIME,
  (cluster) => {
    const causes = new Map<RequestId, readonly RequestId[]>();
    return (node, listing, before) => {
      const log = logOf(listing);
      for (const [index, id] of log.entries()) {
        if (!causes.has(id))
          causes.set(
            id,
            logBeforeCrash(cluster, id) ?? logOf(before.get(writeOf(cluster, id)?.device ?? node)),
          );
        const missing = causes.get(id)?.find((cause) => log.lastIndexOf(cause, index) < 0);
        if (missing === undefined) continue;
        const [later, earlier] = [nameOf(cluster, id), nameOf(cluster, missing)];
        if (!log.includes(missing))
          return {
            sentence: `the log of ${node} has ${later}, and lacks the earlier ${earlier}`,
            advice: WRITE_SKIPPED,
          };
        return {
          sentence: `the log of ${node} has ${later} before the earlier ${earlier}`,
          advice:
            index < listing.committed.length ? `${COMMIT_IN_ORDER} ${LATER_TIME}` : LATER_TIME,
        };
      }
      return undefined;
    };
  },
);

const oneTentativeOrder = logRule(
  'devices with the same writes and commits have the same order',
  'Sort the tentative writes by timestamp, and equal timestamps by device. The order of arrival differs from device to device.',
  (cluster) =>
    (node, { committed, tentative }, before) => {
      for (const [other, theirs] of before) {
        if (
          theirs.committed.length !== committed.length ||
          theirs.tentative.toSorted().join() !== tentative.toSorted().join()
        )
          continue;
        const at = tentative.findIndex((id, index) => id !== theirs.tentative[index]);
        if (at >= 0)
          return `${node} puts ${nameOf(cluster, tentative[at])} before ${nameOf(cluster, theirs.tentative[at])}, and ${other} puts it after`;
      }
      return undefined;
    },
);

const answersFollowLog = invariant<Crdts>(
  'a device answers with the list that it has output, and its log has the answered write',
  (report, cluster) => {
    const latest = new Map<NodeId, Listing>();
    // A handler may serve several requests, and send all answers at its end.
    let inHandler: { readonly event: number; readonly listings: Listing[] } | undefined;
    return (act) => {
      if (act.event !== inHandler?.event) inHandler = { event: act.event, listings: [] };
      if (act.kind === 'output' && act.output === 'lists' && isListing(act.data)) {
        latest.set(act.node, act.data);
        inHandler.listings.push(act.data);
      }
      if (act.kind !== 'responded') return;
      const answer = toldTasks(act.response?.kind === 'listed' ? act.response.tasks : undefined);
      const isWrite = writeOf(cluster, act.id) !== undefined;
      const isNewEnough = (one?: Listing): boolean => !isWrite || logOf(one).includes(act.id);
      if (inHandler.listings.some((one) => isNewEnough(one) && toldTasks(one.tasks) === answer))
        return;
      const listing = latest.get(act.node);
      if (!isNewEnough(listing)) {
        report(
          `${act.node} answered ${nameOf(cluster, act.id)} before it had output a log with it`,
        );
      } else if (listing !== undefined && answer !== toldTasks(listing.tasks)) {
        report(`${act.node} answered ${answer} while it listed ${toldTasks(listing.tasks)}`);
      }
    };
  },
  {
    advice:
      'Append every update as a write, even if it has no effect. Then save the log, output `lists`, and answer with the same tasks. In onMessage, too, output the log before you answer the requests that have waited.',
  },
);

export const todoRules = [
  listFollowsLog,
  logsOnlyGrow,
  oneCommitOrder,
  causalOrder,
  oneTentativeOrder,
  answersFollowLog,
];

export function uncommitted(cluster: Replicas): Objection | undefined {
  const latest = cluster.nodes.map((node) => ({ node, at: listedBy(cluster, node) }));
  const writes = latest.flatMap(({ at }) => logOf(at?.data));
  for (const { node, at } of latest) {
    const open = writes.find((id) => at?.data.committed.includes(id) !== true);
    if (open === undefined) continue;
    const name = nameOf(cluster, open);
    if (at?.data.tentative.includes(open) !== true)
      return {
        sentence: `${name} has not reached ${node}`,
        at,
        advice: `In every round, offer each peer all writes that it lacks, whichever device made them. Output \`lists\` when one arrives.${adviceOnRestart(cluster, open)}`,
      };
    return {
      sentence: `${name} is still tentative at ${node}`,
      at,
      advice:
        node === PRIMARY
          ? `${PRIMARY} commits each write as soon as it has it: its own in onRequest, and those of others in onMessage.`
          : `${PRIMARY} has committed it. Every device passes commits on, also to a peer that has the write. Take and output new commits even from a message without a new write.`,
    };
  }
  return undefined;
}

function adviceOnRestart(cluster: Replicas, write: string): string {
  const writer = cluster.operations.find(({ id }) => id === write)?.node;
  if (!cluster.acts.some(({ kind, node }) => kind === 'crashed' && node === writer)) return '';
  return ` ${writer} has restarted in this run. If it numbers its writes or messages from the beginning again, its peers take them for old ones. So save each number before you send it, and read it in onStart.`;
}
