import type { SceneCase } from '../property/arbitrary/scene.ts';
import { fieldsOf } from '../report/words/values.ts';
import { differenceFrom } from './input.ts';

/**
 * Says in what the cluster or a request of a plan differs from all samples of a property's cases. Such a plan may be right, so it
 * runs. If it breaks the reference, this is the likely reason.
 */
export function oddityOf(
  { nodes, operations }: Pick<SceneCase, 'nodes' | 'operations'>,
  samples: readonly SceneCase[],
): string | undefined {
  const drawn = samples.flatMap((sample) =>
    sample.operations.map(({ node, request }) => ({ request, role: sample.nodes[node] })),
  );
  for (const [index, { node, request }] of operations.entries()) {
    const place = `requests[${index}]`;
    if (drawn.length === 0) return 'it has requests, and they have none';
    const alike = drawn.filter((one) => kindOf(one.request) === kindOf(request));
    if (alike.length === 0) {
      return `the kind of ${place} is ${kindOf(request)}, and not ${either(drawn.map((one) => kindOf(one.request)))}`;
    }
    const roles = alike.map(({ role }) => role);
    if (!roles.includes(nodes[node])) {
      return `${place} goes to ${node}, whose role is ${nodes[node]}, and not ${either(roles)}`;
    }
    const requests = alike.map((one) => one.request);
    const difference =
      differenceFrom(request, requests, `${place}.request`) ??
      oddNumberIn(request, requests, `${place}.request`);
    if (difference !== undefined) return difference;
  }
  return lackingNodes(nodes, samples);
}

/** The samples do not show how large a number may be, but they show its sign, and whether it is whole. */
function oddNumberIn(
  request: unknown,
  samples: readonly unknown[],
  place: string,
): string | undefined {
  for (const [field, value] of fieldsOf(request)) {
    if (typeof value !== 'number') continue;
    const theirs = samples
      .map((one) => fieldsOf(one).get(field))
      .filter((one) => typeof one === 'number');
    const found = `${place}.${field} is ${value}, and theirs are`;
    if (value < 0 && theirs.every((one) => one >= 0)) return `${found} never negative`;
    if (!Number.isInteger(value) && theirs.every(Number.isInteger)) return `${found} whole numbers`;
  }
  return undefined;
}

function lackingNodes(
  nodes: SceneCase['nodes'],
  samples: readonly SceneCase[],
): string | undefined {
  for (const [node, role] of Object.entries(samples[0]?.nodes ?? {})) {
    if (nodes[node] !== role && samples.every((sample) => sample.nodes[node] === role)) {
      return `it has no ${role} ${node}`;
    }
  }
  return undefined;
}

function kindOf(request: unknown): string {
  const kind = fieldsOf(request).get('kind');
  return typeof kind === 'string' ? `'${kind}'` : 'missing';
}

function either(words: readonly (string | undefined)[]): string {
  return [...new Set(words)].join(' or ');
}
