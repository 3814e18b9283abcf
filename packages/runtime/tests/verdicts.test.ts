import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { RealLab } from '@netsplit/harness';
import { expect, it } from 'vitest';
import { loadLabCode } from '../src/lab-code.ts';
import { Judge } from '../src/verdict/judge.ts';
import { labDir, objections, real, simulated } from './clusters.ts';

/** A lab's code with one class that has this body. */
function codeWith(lab: string, className: string, size: number, body: string) {
  const text = `import { Node } from '@netsplit/simulator/node';\nexport class ${className} extends Node { ${body} }`;
  const edited = new Map([[join(labDir(lab), 'starter/index.ts'), text]]);
  return loadLabCode({ labDir: labDir(lab), source: 'starter', edited, size });
}

/** A lab's reference with one mistake. */
function referenceWith(lab: string, file: string, right: string, wrong: string, size?: number) {
  const path = join(labDir(lab), 'solution', file);
  const edited = new Map([[path, readFileSync(path, 'utf8').replace(right, wrong)]]);
  return loadLabCode({ labDir: labDir(lab), source: 'solution', edited, size });
}

it('a sharded store that gives a wrong result fails', async () => {
  const cluster = await simulated(
    await referenceWith('sharded-store', 'client.ts', 'result: message.result', "result: ''"),
  );
  await cluster.store?.put('x', '1');
  expect(await objections(cluster)).toMatchObject([
    { kind: 'violated', why: expect.stringContaining('No order of the commands gives that') },
  ]);
});

it('a ring that never replaces a value fails', async () => {
  const cluster = await simulated(
    await referenceWith('consistent-hashing', 'member.ts', 'past: request.context', 'past: []'),
  );
  for (const value of ['a', 'b']) await cluster.store?.put('x', value);
  await cluster.store?.get('x');
  expect(await objections(cluster)).toMatchObject([
    { kind: 'violated', rule: 'a write replaces the values that it has read' },
  ]);
});

it('a response without its fields is the mistake of the node that gave it', async () => {
  const cluster = await real(
    await referenceWith(
      'consistent-hashing',
      'member.ts',
      "kind: 'found', values",
      "kind: 'found', value: values",
      1,
    ),
  );
  await cluster.store?.get('x');
  expect(await objections(cluster)).toContainEqual(
    expect.objectContaining({
      kind: 'violated',
      why: expect.stringContaining('n1 answered {"kind":"found","value":[]'),
    }),
  );
});

it('members of SWIM that confirm all others do not pass', async () => {
  const cluster = await simulated(
    await codeWith(
      'swim',
      'Member',
      3,
      `onStart() {
      for (const member of this.peers) this.output('believes', { member, state: 'confirmed', incarnation: 0 });
    }`,
    ),
  );
  cluster.inject([{ kind: 'crash', atMs: 0, node: 'm1' }]);
  expect(await objections(cluster)).toMatchObject([
    { kind: 'undecided', why: 'the running members take each other for dead, too' },
  ]);
});

it('servers of Raft that lose a committed entry fail, and the verdict names the cause', async () => {
  const cluster = await simulated(
    await codeWith(
      'raft',
      'Server',
      3,
      `onRequest(id, { command }) {
      const term = this.id === 's1' ? 1 : 2;
      const entries = [{ kind: 'command', term, command }];
      this.output('elected', { term });
      this.broadcast({ kind: 'AppendEntries', term, prevLogIndex: 0, prevLogTerm: 0, entries });
      this.output('applied', { index: 1, term, command, result: '' });
    }`,
    ),
  );
  for (const key of ['s1', 's2'])
    await cluster.ask(key, { kind: 'propose', command: { kind: 'get', key } });
  expect((await objections(cluster)).slice(0, 2)).toMatchObject([
    { kind: 'violated', why: expect.stringContaining('no follower had acknowledged that index') },
    { kind: 'violated', rule: 'no two servers apply different entries at the same index' },
  ]);
});

it('an error in a handler ends the run, and names its line', async () => {
  const cluster = await real(
    await codeWith('raft', 'Server', 1, `onRequest() { throw new Error('oops'); }`),
  );
  await cluster.store?.put('x', '1');
  expect(await objections(cluster)).toMatchObject([
    { kind: 'undecided', why: 'no put or get was answered' },
    {
      kind: 'violated',
      event: 2,
      why: expect.stringMatching(/^s1 threw: .*oops.*starter\/index.ts:2/),
    },
  ]);
});

it('a member that detects nothing is undecided at first, and fails after the bound', async () => {
  const cluster = await simulated(await codeWith('swim', 'Member', 2, ''));
  cluster.inject([{ kind: 'crash', node: 'm2', atMs: 0 }]);
  const why = expect.stringContaining('m2 is down, and m1 has not confirmed it as failed');
  expect(await objections(cluster)).toMatchObject([{ kind: 'undecided', why }]);
  await cluster.wait(60_000);
  expect(await objections(cluster)).toMatchObject([{ kind: 'violated', why }]);
});

it.each([
  ['this.values.slice(0, 1)', 'found ["1"] under x, after the newer value "2"'],
  ['[]', 'found [] under x, after the newer value "1"'],
  [`['3']`, 'not all of that was written'],
])('a ring store that finds %s fails', async (values, why) => {
  const body = `values = [];
    onRequest(id, { kind, value }) {
      if (kind === 'put') this.values.push(value);
      const kinds = { join: 'done', look: 'kept', put: 'stored', get: 'found' };
      this.respond(id, { kind: kinds[kind], members: ['n1'], context: [], values: ${values} });
    }`;
  const cluster = await simulated(await codeWith('consistent-hashing', 'Member', 1, body));
  await cluster.store?.put('x', '1');
  await cluster.store?.put('x', '2');
  await cluster.store?.get('x');
  const [first] = await objections(cluster);
  expect(first).toMatchObject({ kind: 'violated', why: expect.stringContaining(why) });
});

it('a check that needs more than a real cluster has is undecided', () => {
  const checks: RealLab['checks'] = [{ rule: 'a rule', check: (cluster) => void cluster.spec }];
  const judge = new Judge({ invariants: [], checks }, { nodes: [], nodesOf: () => [], nowMs: 0 });
  expect(judge.finish()).toMatchObject([
    { kind: 'undecided', why: 'a real cluster has no `spec`' },
  ]);
});

it('a verdict says so if its rule has seen only the latest messages', () => {
  const checks: RealLab['checks'] = [
    {
      rule: 'a rule',
      check: (cluster) => {
        cluster.expect(false, `${cluster.sent().length} sent`);
        return undefined;
      },
    },
  ];
  const running = { nodes: [], nodesOf: () => [], nowMs: 0 };
  const judge = new Judge({ invariants: [], checks }, running, 35_000);
  const message = 'x'.repeat(10_000);
  for (const event of [1, 2, 3, 4])
    judge.observe({ kind: 'sent', event, atMs: 0, node: 'a', to: 'b', message, lost: false });
  expect(judge.finish()).toMatchObject([
    { why: '2 sent (this explanation knows no message before #3)' },
  ]);
});
