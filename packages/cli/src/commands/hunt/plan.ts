import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join, relative, sep } from 'node:path';
import type { Lab } from '@netsplit/course';
import type { Harm, Hunt, HuntScore, LabTest } from '@netsplit/harness';
import { brief } from '@netsplit/simulator';
import { count } from '../../terminal/count.ts';
import { homeOf } from '../../workspace/desk.ts';
import { wrap } from '../../terminal/wrap.ts';

/** The folder for a student's plans of bug hunts. Git ignores it, like all of `.netsplit`. */
const huntsOf = (lab: Lab): string => join(homeOf(lab), '.netsplit', 'hunts');

export const planFile = (lab: Lab, hunt: Hunt): string =>
  join(huntsOf(lab), lab.name, `${hunt.name}.ts`);

/** In another folder than the plans, because `--watch` would run again for each trace. */
export const huntTrace = (lab: Lab, hunt: Hunt): string =>
  join(homeOf(lab), '.netsplit', 'hunt-traces', `${lab.name}-${hunt.name}.trace.ndjson`);

/** Writes the plan of a hunt from the template if there is none. Returns whether it did. */
export async function ensurePlan(
  lab: Lab,
  hunt: Hunt,
  tests: readonly LabTest[],
  labWord: string,
): Promise<boolean> {
  const file = planFile(lab, hunt);
  if (existsSync(file)) return false;
  const text = `${heading(lab, hunt, labWord)}\n${await template(lab, hunt, tests)}`;
  mkdirSync(dirname(file), { recursive: true });
  const settings = join(huntsOf(lab), 'tsconfig.json');
  if (!existsSync(settings)) writeFileSync(settings, SETTINGS);
  writeFileSync(file, text);
  return true;
}

/** Whether a plan is still the unchanged template: a mistake that it shows does not count as caught. */
export async function isTemplate(
  lab: Lab,
  hunt: Hunt,
  tests: readonly LabTest[],
): Promise<boolean> {
  const text = readFileSync(planFile(lab, hunt), 'utf8');
  return codeOf(text) === codeOf(await template(lab, hunt, tests));
}

/** A plan without the lines of comments, and without the white space, quotes and commas that an editor changes on saving. */
function codeOf(plan: string): string {
  return plan.replaceAll(/^\s*\/\/.*$/gm, '').replaceAll(/[\s'",;]/g, '');
}

/** The other hunts whose plans have this hunt's number in their command. Earlier versions wrote the number there. */
export function formerlyNumbered(
  lab: Lab,
  { number }: Hunt,
  hunts: readonly Hunt[],
): readonly Hunt[] {
  const command = new RegExp(`^// {3}npx netsplit hunt .* ${number}$`, 'm');
  return hunts.filter((other) => {
    const file = planFile(lab, other);
    return other.number !== number && existsSync(file) && command.test(readFileSync(file, 'utf8'));
  });
}

/** For editors only: the command reads plans without it. */
const SETTINGS = `${JSON.stringify(
  {
    compilerOptions: {
      target: 'ES2025',
      module: 'NodeNext',
      strict: true,
      noEmit: true,
      skipLibCheck: true,
      allowImportingTsExtensions: true,
      types: [],
    },
  },
  undefined,
  2,
)}\n`;

const WIDTH = 96;
const MOST_REQUESTS_SHOWN = 4;

/** A plan as it is made for a student, below its heading. */
async function template(lab: Lab, hunt: Hunt, tests: readonly LabTest[]): Promise<string> {
  const { admittedHarms, rolesHit, sampleCases, sampleInput } = await import('@netsplit/harness');
  const { test, par } = hunt;
  if (test.input !== undefined) return inputTemplate(hunt, sampleInput(test));
  const cases = sampleCases(test);
  const sizes = cases.map(({ nodes }) => Object.keys(nodes).length);
  const smallest = cases[sizes.indexOf(Math.min(...sizes))];
  const nodes = smallest?.nodes ?? {};
  const requests = oneOfEachKind(
    cases.flatMap((drawn) =>
      drawn.operations.map((one) => ({ ...one, role: drawn.nodes[one.node] })),
    ),
  );
  const [first] = requests;
  // A request may come from a case with more nodes, so it goes to a node of the same role.
  const receivers = [first?.node ?? '', ...Object.keys(nodes)];
  const line = ({ node, role, request }: (typeof requests)[number]): string =>
    `{ atMs: 0, node: '${receivers.find((id) => nodes[id] === role) ?? node}', request: ${literal(request)} },`;
  const harms = [...admittedHarms(tests, test.part)].toSorted();
  const [one = 'n1', other = one] = Object.keys(nodes);
  // A lab takes some roles for reliable: their crash would break the reference, too.
  const victim = (harm: Harm): string => {
    const roles = rolesHit(cases, harm);
    return [other, ...Object.keys(nodes)].find((id) => roles.includes(nodes[id] ?? '')) ?? other;
  };
  const exampleOf = (harm: Harm): string => {
    const node = victim(harm);
    return example(harm, node === one ? other : one, node);
  };
  const contract = relative(dirname(planFile(lab, hunt)), join(lab.dir, 'contract.ts'));
  const named = requestType(lab);
  return `//
${comment(`Faults count, the fewer the better; then requests. Par: ${scoreText(par)}. At ${smallest?.durationMs} ms the network heals, all nodes come back, and what has to come true in the end is waited for.`)}

import type { HuntPlan } from '@netsplit/harness';
${named ? `import type { Request } from '${posix(contract)}';\n` : ''}
export const plan: HuntPlan${named ? '<Request>' : ''} = {
  // How many you like, of the roles ${[...new Set(Object.values(nodes))].join(', ')}.
  nodes: ${literal(nodes)},
  // How long a message takes. One number, or { kind: 'uniform', minMs: 1, maxMs: 40 } for some that overtake others.
  delayMs: 5,
  requests: [
${
  first === undefined
    ? ''
    : `    ${line(first)}
`
}${requests
    .slice(1, MOST_REQUESTS_SHOWN)
    .map((request) => `    // ${line(request)}\n`)
    .join('')}  ],
  faults: [
    // An example of each fault that the part admits. All faults: docs/reference/simulator/faults.md
${harms.map((harm) => `    // ${exampleOf(harm)},\n`).join('')}  ],
};
`;
}

/** It has no number: the numbers change when the lab gets more hunts. */
function heading(lab: Lab, hunt: Hunt, labWord: string): string {
  return `${comment(`A bug hunt of ${lab.name}: the ${spoken(hunt)}.`)}
//
${comment(`Somewhere in the reference there is now one mistake. Write a run in which it shows: the mutant has to break ${hunt.test.id}, and the reference has to stand the same run.`)}
//
//   npx netsplit hunt ${labWord} ${hunt.name}`;
}

/** The template for a property of functions, where the plan is their input. */
function inputTemplate(hunt: Hunt, samples: readonly unknown[]): string {
  const length = (sample: unknown): number => JSON.stringify(sample).length;
  const [smallest = {}] = samples.toSorted((one, other) => length(one) - length(other));
  return `//
${comment(`The fewer numbers and texts it takes, the better. Par: ${scoreText(hunt.par)}. What is here is the smallest of some cases that the property drew.`)}

export const plan = ${inLines(smallest)};
`;
}

/** Writes a JSON value as TypeScript source, with a line for each of its parts. */
function inLines(value: unknown): string {
  if (Array.isArray(value)) return `[\n${value.map((item) => `  ${literal(item)},\n`).join('')}]`;
  if (typeof value !== 'object' || value === null) return literal(value);
  return `{\n${fieldsOf(value)
    .map((field) => `  ${field},\n`)
    .join('')}}`;
}

function fieldsOf(value: object): readonly string[] {
  return Object.entries(value).map(
    ([key, field]) => `${/^[A-Za-z_]\w*$/.test(key) ? key : literal(key)}: ${literal(field)}`,
  );
}

function comment(text: string): string {
  return wrap(text, WIDTH, '// ');
}

export function spoken({ name }: Pick<Hunt, 'name'>): string {
  return name.replaceAll('-', ' ');
}

/** A score in words. */
export function scoreText({ faults, requests, values }: HuntScore): string {
  if (values !== undefined) return count(values, 'value');
  // Some properties have no requests.
  const andRequests = requests === 0 ? '' : `, ${count(requests, 'request')}`;
  return count(faults, 'fault') + andRequests;
}

function posix(path: string): string {
  return path.split(sep).join('/');
}

/** Whether the lab's contract names the type of its requests. */
function requestType(lab: Lab): boolean {
  const contract = join(lab.dir, 'contract.ts');
  return /^export (type|interface) Request\b/m.test(readFileSync(contract, 'utf8'));
}

/** The first request of each kind, the shortest request first. */
function oneOfEachKind<Operation extends { readonly request: unknown }>(
  all: readonly Operation[],
): Operation[] {
  const kinds = new Map<string, Operation>();
  for (const operation of all) {
    const { request } = operation;
    const isRecord = typeof request === 'object' && request !== null;
    const kind = isRecord && 'kind' in request ? String(request.kind) : typeof request;
    if (!kinds.has(kind)) kinds.set(kind, operation);
  }
  const length = ({ request }: Operation): number => brief(request).length;
  return [...kinds.values()].sort((one, other) => length(one) - length(other));
}

/** Writes a JSON value as TypeScript source. */
function literal(value: unknown): string {
  if (typeof value === 'string')
    return `'${JSON.stringify(value).slice(1, -1).replaceAll("'", "\\'").replaceAll('\\"', '"')}'`;
  if (Array.isArray(value)) return `[${value.map(literal).join(', ')}]`;
  if (typeof value !== 'object' || value === null) return JSON.stringify(value);
  const fields = fieldsOf(value);
  return fields.length === 0 ? '{}' : `{ ${fields.join(', ')} }`;
}

/** The source of a fault with this effect: on the link from `one` to `other`, or on the node `other`. */
function example(harm: Harm, one: string, other: string): string {
  const of = (kind: string, rest: string): string => `{ kind: '${kind}', atMs: 20, ${rest} }`;
  const rule = (rest: string): string =>
    `{ kind: 'rule', atMs: 0, from: '${one}', to: '${other}', nth: 1, ${rest} }`;
  const link = (rest: string): string =>
    of('link', `from: '${one}', to: '${other}', ${rest}, forMs: 100`);
  const clock = (rest: string): string => of('clock', `node: '${other}', ${rest}`);
  switch (harm) {
    case 'partition':
      return of('partition', `groups: [['${one}'], ['${other}']], forMs: 100`);
    case 'one-way cut':
      return of('cut', `links: [['${one}', '${other}']], forMs: 100`);
    case 'loss':
      return rule("verdict: 'drop'");
    case 'duplication':
      return rule("verdict: 'duplicate'");
    case 'slow link':
      return rule("verdict: 'delay', byMs: 200");
    case 'corruption':
      return link('corruptProbability: 1');
    case 'bandwidth':
      return link('bytesPerSecond: 500');
    case 'crash':
      return of('crash', `node: '${other}', forMs: 100`);
    case 'damaged writes':
      return of('crash', `node: '${other}', disk: 'torn', forMs: 100`);
    case 'lost disk':
      return of('crash', `node: '${other}', disk: 'wiped', forMs: 100`);
    case 'damaged disk':
      return of('disk-rot', `node: '${other}'`);
    case 'full disk':
      return of('disk-full', `node: '${other}', forMs: 100`);
    case 'slow disk':
      return of('disk-slow', `node: '${other}', syncMs: 50, forMs: 100`);
    case 'lie':
      return of('lie', `node: '${other}', how: 'equivocate', to: ['${one}'], forMs: 100`);
    case 'pause':
      return of('pause', `node: '${other}', forMs: 100`);
    case 'slow node':
      return of('slow', `node: '${other}', busyMs: 20, forMs: 100`);
    case 'clock that leaps':
      return clock('jumpMs: 200');
    case 'clock that drifts':
      return clock('driftPpm: 100_000');
    case 'clock that stands still':
      return clock('frozen: true, forMs: 100');
  }
}
