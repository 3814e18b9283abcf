// Parts C and E: ties and a silent process among more than nine processes.

import {
  explained,
  labTest,
  type Cluster,
  type Finding,
  type LabTest,
  type Protocol,
} from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Mutex, TotalOrderBroadcast } from '../../contract.ts';
import { deliveredOnAGuess } from '../causes/early-delivery.ts';
import { blameEntryInACut } from '../causes/entry-in-a-cut.ts';
import { ALIKE_NAMES, DIFFERENT_NAMES_NEVER_TIE, NAMES_ARE_TEXTS } from '../many-peers.ts';
import { lettered, namedAlike, numbered } from '../many-peers.ts';
import { contenders, everyoneIsServed } from '../part-c/contenders.ts';
import { everythingIsDelivered, processes } from '../part-e.ts';
import { expectNoTieWithAWord } from '../part-e/ties-after-a-word.ts';
import {
  aboutSimilarNames,
  expectReleasesKeptApart,
  SIMILAR_PAIRS,
  similarlyNamed,
} from './similar-names.ts';

const ORDERING = { work: 'lamport-1978', section: 'Ordering the Events Totally' };
/** Some of these names agree in their first digit and some in their last. As texts, they sort otherwise than as numbers. */
const TIED = ['p11', 'p10', 'p2', 'p1'];
/** p1 asks twice: packed into one number, (2, p1) equals (1, p11). */
const ASKED = [...TIED, 'p1'];
/** Late among the peers of p1, whether they are sorted as texts or as numbers. */
const SILENT = 'p9';

/** (11, p1) and (1, p11) wait together. Without a separator, both are named p111. */
const RUN_TOGETHER = [...Array.from({ length: 12 }, () => 'p1'), 'p11'];

/** Clusters, and which of their processes ask at once: ties of names without a number, and stamps and names that read alike. */
function oddNames(role: string): readonly (readonly [Record<NodeId, string>, readonly NodeId[]])[] {
  return [
    [lettered(role), ['R', 'Q', 'P']],
    [similarlyNamed(role), RUN_TOGETHER],
    [namedAlike(role), ALIKE_NAMES],
  ];
}

function wholeNames(simplerTest: string): string {
  return (
    `If ${simplerTest} passes, look at the names: here p1, p2, p10 and p11 have equal times. Break a tie by the whole ` +
    'name, not by one digit of it, and use the same comparison everywhere: that of part A. Do not pack a time and a name into one number. ' +
    "Wherever you look for a process, compare with ===: startsWith('p1') also finds p10 and p11."
  );
}

const elevenContenders = labTest<Mutex>({
  id: 'C12',
  title:
    'among eleven processes too, requests with equal times are granted one after another, and every word counts',
  reading: ORDERING,
  guide: wholeNames('C2'),
  run: async (subject) => {
    const cluster = contenders(subject, { nodes: numbered(11, 'contender') });
    for (const node of ASKED) cluster.request(node, { kind: 'use', forMs: 20 });
    await everyoneIsServed(cluster, 2000);
    await expectNoEntry(contenders(subject, { nodes: numbered(11, 'contender') }), 'p1', SILENT);
    for (const [asker, silent] of SIMILAR_PAIRS) {
      await expectNoEntry(
        contenders(subject, { nodes: similarlyNamed('contender') }),
        asker,
        silent,
      );
    }
    await expectReleasesKeptApart(subject);
    for (const [nodes, askers] of oddNames('contender')) {
      const odd = contenders(subject, { nodes });
      for (const node of askers) odd.request(node, { kind: 'use', forMs: 20 });
      await everyoneIsServed(odd, 5000);
    }
  },
});

async function expectNoEntry(
  cluster: Cluster<Mutex>,
  asker: NodeId,
  silent: NodeId,
): Promise<void> {
  cluster.cutOneWay(silent, asker);
  cluster.request(asker, { kind: 'use', forMs: 20 });
  await cluster.runFor(100);
  blameEntryInACut(cluster, cluster.outputs('entered')[0], silent);
}

const elevenBroadcasters = labTest<TotalOrderBroadcast>({
  id: 'E10',
  title:
    'among eleven processes too, broadcasts with equal times are delivered in one order, and every word counts',
  reading: ORDERING,
  guide: wholeNames('E2'),
  run: async (subject) => {
    const cluster = processes(subject, { nodes: numbered(11, 'total') });
    for (const node of ASKED) cluster.request(node, { kind: 'broadcast', text: `of ${node}` });
    await everythingIsDelivered(cluster, 2000);
    await expectNoGuess(processes(subject, { nodes: numbered(11, 'total') }), 'p1', SILENT);
    for (const [sender, silent] of SIMILAR_PAIRS) {
      await expectNoGuess(processes(subject, { nodes: similarlyNamed('total') }), sender, silent);
    }
    for (const [nodes, senders] of oddNames('total')) {
      const odd = processes(subject, { nodes });
      for (const [at, node] of senders.entries()) {
        odd.request(node, { kind: 'broadcast', text: `text ${at + 1}` });
      }
      await everythingIsDelivered(odd, 5000);
    }
    await expectNoTieWithAWord(subject);
  },
});

async function expectNoGuess(
  cluster: Cluster<TotalOrderBroadcast>,
  sender: NodeId,
  silent: NodeId,
): Promise<void> {
  cluster.cutOneWay(silent, sender);
  // No broadcast can have a smaller time than the first, so only the second has to wait.
  for (const text of ['first', 'second']) cluster.request(sender, { kind: 'broadcast', text });
  await cluster.runFor(100);
  const early = deliveredOnAGuess(cluster);
  if (early !== undefined) cluster.expect(false, early.sentence, early.at, early.advice);
}

/** Gives the advice about names only in a run with ties. */
function aboutTies<P extends Protocol>(
  { operations, nodes }: Cluster<P>,
  simplerTest: string,
): Finding<P> | undefined {
  const lookAtNames = `If ${simplerTest} passes, look at the names`;
  if (nodes.includes('P')) return { advice: `${lookAtNames}: P, Q and R. ${NAMES_ARE_TEXTS}` };
  if (nodes.every((node) => ALIKE_NAMES.includes(node))) {
    return { advice: `${lookAtNames}: ${ALIKE_NAMES.join(', ')}. ${DIFFERENT_NAMES_NEVER_TIE}` };
  }
  if (operations.length === RUN_TOGETHER.length) {
    return {
      advice: `${lookAtNames}: here p1 asks twelve times and p11 once. 'p1' + 11 is the same text as 'p11' + 1, so put a separator into a key of name and time. Compare times as numbers.`,
    };
  }
  return operations.length === ASKED.length ? { advice: wholeNames(simplerTest) } : undefined;
}

export const tiesOfRequests: readonly LabTest[] = explained(
  [elevenContenders],
  (cluster) => aboutTies(cluster, 'C2') ?? aboutSimilarNames(cluster, 'C7'),
);
export const tiesOfBroadcasts: readonly LabTest[] = explained(
  [elevenBroadcasters],
  (cluster) => aboutTies(cluster, 'E2') ?? aboutSimilarNames(cluster, 'E5'),
);
