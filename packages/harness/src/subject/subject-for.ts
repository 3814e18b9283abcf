import { clusterSearch } from '@netsplit/explorer';
import { createValueCodec, hostNode, messageOf, Node, type NodeFactory } from '@netsplit/simulator';
import { warnOnce } from '@netsplit/simulator/parts';
import { HostedCluster } from '../cluster/hosted-cluster.ts';
import { NO_LAB, type Subject } from './subject.ts';
import { warnOfRealTime } from './real-time.ts';
import { CalledFunctions } from './called-functions.ts';
import type { Contract } from '../contract/contract.ts';
import { factoryOf } from '../contract/given-node.ts';
import type { Hosting } from '../contract/hosting.ts';

/** Real time of each guarded call of a search, far below the limit of the guard. */
const SEARCHED_AT_ONCE_MS = 300;

/** The code under test as tests see it: a maker of clusters. */
export function subjectFor(hosting: Hosting): Subject {
  const { countLoops } = hosting;
  return {
    name: hosting.name,
    codeHash: hosting.codeHash,
    lab: hosting.contract.lab,
    withoutAnswer: hosting.contract.withoutAnswer,
    isRemote: hosting.isRemote,
    sharing: hosting.sharing,
    cluster: (spec, place) => new HostedCluster(spec, hosting, place),
    countLoops:
      countLoops &&
      (async () => {
        const count = await countLoops();
        return { ...count, counting: subjectFor(count.counting) };
      }),
    functions: (log) => new CalledFunctions(hosting, log),
    search: ({ nodes, ...cluster }, options, start = clusterSearch) => {
      const search = start(
        {
          // A lab's code has checks of its own for state outside a node.
          ...(hosting.contract.lab !== NO_LAB && { isCheckedTwice: false }),
          ...cluster,
          nodes: Object.entries(nodes).map(([id, role]) => ({
            id,
            create: factoryOf(hosting, role),
          })),
          values: hosting.valueCodec,
        },
        options,
      );
      return {
        advance: (forMs = Infinity) => {
          for (let leftMs = forMs; leftMs > 0; leftMs -= SEARCHED_AT_ONCE_MS) {
            const sliceMs = Math.min(leftMs, SEARCHED_AT_ONCE_MS);
            if (!hosting.guard(() => search.advance(sliceMs))) return false;
          }
          return true;
        },
        stop: (bound) => search.stop(bound),
        get progress() {
          return search.progress;
        },
        get nodesUsed() {
          return search.nodesUsed;
        },
        result: () => search.result(),
        canHappen: (run) => hosting.guard(() => search.canHappen(run)),
      };
    },
  };
}

/** Role → its class. */
type ClassesByRole = Readonly<
  Record<string, new () => Node<never, unknown, unknown, object> | Node<never>>
>;

/**
 * Makes a subject from classes and functions of this realm, for tests of tests and for trusted nodes. Nothing is
 * checked or hardened, and without a `guard` a handler that never returns is not stopped.
 *
 * @example
 * const subject = subjectOf({ server: Server, client: Client });
 */
export function subjectOf(
  classes: ClassesByRole,
  about: {
    name?: string;
    lab?: string;
    guard?: Hosting['guard'];
    functions?: Readonly<Record<string, (...args: never[]) => unknown>>;
    withoutAnswer?: Contract['withoutAnswer'];
  } = {},
): Subject {
  const { name = 'classes', lab = NO_LAB, guard = (run) => run(), functions = {} } = about;
  const roles = Object.fromEntries(Object.keys(classes).map((role) => [role, role]));
  Object.values(classes).forEach(warnOfSecondCopy);
  if (lab === NO_LAB) Object.values(classes).forEach(warnOfRealTime);
  return subjectFor({
    name,
    codeHash: '',
    contract: { lab, roles, withoutAnswer: about.withoutAnswer },
    factory: (role) => classFactory(classes, role),
    call: (called, args) => functions[called]?.(...(args as never[])),
    valueCodec: createValueCodec(),
    guard,
    explain: (thrown) => ({ message: messageOf(thrown) }),
  });
}

/** Such a class cannot act: its copy of the simulator runs no handler. */
function warnOfSecondCopy(NodeClass: ClassesByRole[string] | undefined): void {
  const prototype: unknown = NodeClass?.prototype;
  if (prototype instanceof Node || !('setTimer' in Object(prototype))) return;
  warnOnce(
    `${NodeClass?.name} extends the Node of a second copy of Netsplit, so it cannot act. Make its file and the test both ES modules ("type": "module", or .mts), and install Netsplit once`,
  );
}

function classFactory(classes: ClassesByRole, role: string): NodeFactory {
  const NodeClass = classes[role];
  if (NodeClass === undefined) throw new RangeError(unknownRole(role, Object.keys(classes)));
  return (context) => hostNode(NodeClass, context);
}

/** The error message for a role that the contract does not have. */
export function unknownRole(role: string, roles: readonly string[]): string {
  return `there is no role '${role}'; the contract has ${roles.join(', ')}`;
}
