// Explains D13: which step has mixed up two unfinished writes.

import { explainedTest, type LabTest, type Violation } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Asked, Service } from '../service-types.ts';
import { explainedSimilarWrites } from './explained-examples.ts';
import type { Finding } from './explained.ts';

const ONE_ORDER =
  'Both writes have the same number. A reader chooses among its answers by number and then by writer, never by the order of arrival: a server decides in the same way, so let both call one function. If they do, check that the writer in that comparison is the one that came with the value, and not the sender of the message.';

interface Read {
  readonly reader: NodeId;
  readonly result: string;
  /** The event of its answer. */
  readonly end: number;
  readonly servers: string;
  readonly asksTwice: boolean;
  /** The servers that replied to a message which the reader sent after its first answer. */
  readonly confirmers: readonly NodeId[];
}

function readOf(cluster: Service, { id, node, response }: Asked): Read | undefined {
  const begin = cluster.acts.find((act) => act.kind === 'requested' && act.id === id)?.event;
  const end = cluster.responses((act) => act.id === id)[0]?.event;
  if (begin === undefined || end === undefined || response === undefined) return undefined;
  const replies = cluster.delivered(
    (act) => act.node === node && act.event <= end && cluster.happenedBefore(begin, act.sentBy),
  );
  const from = replies[0]?.event ?? end;
  const second = cluster.sent((act) => act.node === node && act.event >= from && act.event < end);
  const confirmations = replies.filter(({ sentBy }) =>
    second.some(({ event }) => cluster.happenedBefore(event, sentBy)),
  );
  return {
    reader: node,
    result: response.result,
    end,
    servers: [...new Set(replies.map((reply) => reply.from))].toSorted().join(' and '),
    asksTwice: second.length > 0,
    confirmers: [...new Set(confirmations.map((reply) => reply.from))],
  };
}

/** The texts and numbers in a message, by their paths. */
function leavesOf(value: unknown, path = ''): readonly (readonly [string, unknown])[] {
  if (typeof value !== 'object' || value === null) return [[path, value]];
  return Object.entries(value).flatMap(([key, inner]) => leavesOf(inner, `${path}.${key}`));
}

/** Finds a message that has the reader's name beside a value, in the field in which that value had the name of its writer. */
function changedWriter(cluster: Service, write: Asked, reader: NodeId): Finding | undefined {
  if (write.request.kind === 'get') return undefined;
  const { value } = write.request;
  const carriers = cluster
    .sent()
    .map((act) => ({ act, leaves: leavesOf(act.message) }))
    .filter(({ leaves }) => leaves.some(([, leaf]) => leaf === value));
  // A field that reaches the reader with the name of the writer does not just name the client that asks.
  const fields = carriers
    .filter(({ act }) => act.to === reader)
    .flatMap(({ leaves }) => leaves.filter(([, leaf]) => leaf === write.node))
    .map(([path]) => path);
  const changed = carriers.find(({ leaves }) =>
    leaves.some(([path, leaf]) => leaf === reader && fields.includes(path)),
  )?.act;
  if (changed === undefined) return undefined;
  return {
    sentence: `${write.node} wrote '${value}', but at #${changed.event} ${changed.node} sends that value with the name of the reader ${reader}`,
    advice:
      changed.node === reader
        ? 'A reader writes a value back with the number and the writer that it came with. Under the name of the reader, the value gets another place in the order of writes.'
        : 'A server keeps a value with the writer that the message names. The sender may be a reader that writes the value back.',
  };
}

function mixedWrites(cluster: Service, { kind }: Violation): Finding | undefined {
  const { operations } = cluster;
  const writes = operations.filter(({ request }) => request.kind === 'put');
  const reads = operations
    .slice(operations.findLastIndex(({ request }) => request.kind === 'put') + 1)
    .flatMap((asked) => readOf(cluster, asked) ?? []);
  const isOfAWrite = ({ result }: Read): boolean => ['a', 'b'].includes(result);
  const turn = reads.findLastIndex((read, at) => at > 0 && read.result !== reads[at - 1]?.result);
  const [before, after] = [reads[turn - 1], reads[turn]];
  if (kind !== 'expectation' || !before || !after || !reads.every(isOfAWrite)) return undefined;
  const { reader } = before;
  const hasOneWriter = new Set(writes.map(({ node }) => node)).size === 1;
  const story = reads
    .map(({ result, servers, end }) => `'${result}' from ${servers} (#${end})`)
    .join(', then ');
  const state = hasOneWriter
    ? "c1 wrote 'a', 'b' and 'a' again. s1 had the second 'a', s2 the first, and s3 the 'b'"
    : "Two writes began at once: 'a' reached only s1, and 'b' only s2";
  const told = (cause: string, advice: string): Finding => ({
    sentence: `${reader} read ${story}: a later read goes back to an earlier write. ${state}. ${cause}`,
    isWhole: true,
    advice,
  });
  // Each of the first two reads meets servers with different writes.
  const short = reads.slice(0, 2).find(({ asksTwice }) => !asksTwice);
  if (short !== undefined) {
    return told(
      `${reader} answered at #${short.end} without writing back, though ${short.servers} had different writes`,
      `Equal ${hasOneWriter ? 'values' : 'numbers'} do not show that two servers have the same write. A reader may leave the writing back out only if a majority has answered with the same number and the same writer.`,
    );
  }
  if (hasOneWriter) {
    return told(
      `${reader} wrote 'a' back, and yet 'b' won at s2 afterwards`,
      'A server takes a later number even if it has that value already. And of two answers with the same value, a reader writes back the one with the higher number.',
    );
  }
  const [changed] = writes.flatMap((write) => changedWriter(cluster, write, reader) ?? []);
  if (changed?.sentence !== undefined) return told(changed.sentence, changed.advice);
  const half = reads.slice(0, 2).find(({ confirmers }) => confirmers.length === 1);
  if (half !== undefined) {
    return told(
      `${reader} answered at #${half.end}, when only ${half.confirmers[0]} had confirmed the writing back`,
      `A reader may count a server without asking it again only if that server has answered with the same number and the same writer. If yours does so, look at how it chooses. ${ONE_ORDER}`,
    );
  }
  return told(
    `${reader} wrote back each time, so reader and servers do not agree on the later write`,
    ONE_ORDER,
  );
}

export const similarWritesWithCauses: readonly LabTest[] = explainedSimilarWrites.map((test) =>
  test.id === 'D13' ? explainedTest(test, mixedWrites) : test,
);
