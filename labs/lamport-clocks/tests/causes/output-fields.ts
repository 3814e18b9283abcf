// Explains a failure by an output that does not have the fields of the contract.

import { explainedTest, type Cluster, type Finding, type LabTest } from '@netsplit/harness';

const isNumber = (value: unknown): boolean => typeof value === 'number';

const TYPES = {
  'a number': isNumber,
  'a string': (value: unknown) => typeof value === 'string',
  'a list of numbers': (value: unknown) => Array.isArray(value) && value.every(isNumber),
  'an object with a number for each name': (value: unknown) =>
    typeof value === 'object' &&
    value !== null &&
    !Array.isArray(value) &&
    Object.values(value).every(isNumber),
};

type Fields = Readonly<Record<string, keyof typeof TYPES>>;

const BROADCAST: Fields = { from: 'a string', number: 'a number', text: 'a string' };

const OUTPUTS: readonly (readonly [role: string, output: string, fields: Fields])[] = [
  ['process', 'stamped', { event: 'a string', time: 'a number' }],
  ['endpoint', 'delivered', { from: 'a string', text: 'a string' }],
  ['contender', 'entered', { time: 'a number' }],
  ['contender', 'left', { time: 'a number' }],
  ['vector', 'stamped', { event: 'a string', vector: 'an object with a number for each name' }],
  ['causal', 'delivered', BROADCAST],
  ['total', 'delivered', BROADCAST],
  ['hybrid', 'stamped', { event: 'a string', physical: 'a number', l: 'a number', c: 'a number' }],
  ['branch', 'paid', { to: 'a string', amount: 'a number' }],
  ['branch', 'received', { from: 'a string', amount: 'a number' }],
  ['branch', 'recorded', { snapshot: 'a string', balance: 'a number' }],
  ['branch', 'channel', { snapshot: 'a string', from: 'a string', amounts: 'a list of numbers' }],
];

/** The same tests. If one fails after an output with a wrong field, its report names that field. */
export function withOutputsExplained(tests: readonly LabTest[]): readonly LabTest[] {
  return tests.map((test) => explainedTest(test, wrongOutputField));
}

/** Finds the first output with a field that is missing or has another type. The tests misread such an output. */
function wrongOutputField(cluster: Cluster): Finding | undefined {
  for (const at of cluster.acts) {
    if (at.kind !== 'output') continue;
    const [, , fields = {}] =
      OUTPUTS.find(
        ([role, output]) => output === at.output && cluster.nodesOf(role).includes(at.node),
      ) ?? [];
    const data = new Map(Object.entries(at.data ?? {}));
    for (const [name, type] of Object.entries(fields)) {
      const value: unknown = data.get(name);
      if (TYPES[type](value)) continue;
      const found = value === undefined ? 'missing' : JSON.stringify(value);
      return {
        sentence: `in the output '${at.output}' of ${at.node}, \`${name}\` is ${found}, and has to be ${type}`,
        isWhole: true,
        at,
        rule: 'an output has the fields that contract.ts gives it',
        advice: `Say output('${at.output}', { ${Object.keys(fields).join(', ')} }), with exactly these names. contract.ts says what each field holds.`,
      };
    }
  }
  return undefined;
}
