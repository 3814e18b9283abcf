import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { defineContract } from '@netsplit/harness';
import { digestOf } from '@netsplit/simulator/node';
import { runnable } from '../src/build.ts';
import { openProgram, Program, type ProgramSubject } from '../src/index.ts';
import { LANGUAGE_NAMES, LANGUAGES } from '../src/language.ts';
import { startProcess } from '../src/local-process.ts';
import { isInstalled, removeStarters, starterOf } from './programs.ts';

afterAll(removeStarters);

const contract = defineContract({ lab: 'probe', roles: { probe: 'Probe' } });
const nodes = { n1: 'probe' };
const START = {
  type: 'start',
  node: 1,
  nowMs: 0,
  role: 'probe',
  id: 'n1',
  peers: [],
  seed: 1,
  disk: {},
} as const;

for (const language of LANGUAGE_NAMES) {
  describe.skipIf(!isInstalled(language))(`the library for ${language}`, () => {
    let subject: ProgramSubject;
    let program: Program;
    beforeAll(async () => {
      const place = { command: '.', cwd: await starterOf(language, 'raft', 'probe') };
      subject = openProgram({ ...place, contract });
      program = new Program(startProcess({ ...place, ...runnable(place) }), contract);
    });
    afterAll(() => [subject, program].forEach((one) => one.close()));
    const call = (name: string, argument: unknown) =>
      program.ask('call', { type: 'call', name, args: [argument] });

    test('keeps the disk across a crash, and draws from the whole range', async () => {
      const cluster = subject.cluster({
        nodes,
        faults: [{ kind: 'crash', atMs: 1, node: 'n1', forMs: 1 }],
      });
      await cluster.runFor(10);
      const asked = Array.from({ length: 50 }, () => cluster.request('n1', null));
      await cluster.runFor(10);
      expect(new Set(asked.map(({ response }) => String(response)))).toEqual(
        new Set(['2,0', '2,1', '2,2', '2,3']),
      );
    });

    test('shuffles a list into each of its orders', () => {
      program.ask('event', { ...START, node: 7 });
      const shuffled = (message: number[]) =>
        program.ask('event', { type: 'message', node: 7, nowMs: 0, from: 'n2', message }).effects;
      const orders = Array.from({ length: 100 }, () => JSON.stringify(shuffled([1, 2, 3])));
      expect(new Set(orders).size).toBe(6);
      expect(shuffled([])).toMatchObject([{ message: [] }]);
    });

    test('lists a torn key, and has no value for it', () => {
      const { effects } = program.ask('event', { ...START, damaged: ['starts'] });
      expect(effects).toContainEqual({ do: 'note', text: 'torn' });
    });

    test('lets a search choose each random number of a copied node', () => {
      const seen = new Set<string | undefined>();
      const holds = (state: unknown): boolean =>
        seen.add(/\[1,\d\]/.exec(JSON.stringify(state))?.[0]).size > 0;
      const requests = [{ node: 'n1', request: null }];
      subject
        .search(
          {
            nodes,
            requests,
            draws: [0, 0.5, 0.9],
            properties: [{ kind: 'always', name: 'is seen', holds }],
          },
          {},
        )
        .advance();
      expect(seen).toEqual(new Set([undefined, '[1,0]', '[1,2]', '[1,3]']));
    });

    test('makes the digests of the simulator', () => {
      const numbers = [
        0,
        1,
        -7,
        100,
        0.1,
        1 / 3,
        1e-6,
        1.5e-7,
        -1e-100,
        2 ** 53,
        1e20,
        1e21,
        1.5e300,
      ];
      const plain = [...numbers, null, true, false, '', '1', 'null', '<é😀"\n>', [], {}];
      for (const value of [...plain, plain, { b: plain, a: { '': null, ü: [[]] } }])
        expect([value, call('digest', value)]).toEqual([value, { result: digestOf(value) }]);
    });

    test('returns any text unchanged', () => {
      const text = '"\\/\n\t\u0000\u2028 é😀,]}'.repeat(5000);
      expect(call('first', [text])).toEqual({ result: text });
    });

    test('keeps an empty list, an optional zero and an absent field of a lab’s type', () => {
      const message = {
        kind: 'AppendEntries',
        term: 2 ** 40,
        prevLogIndex: 0,
        prevLogTerm: 0,
        entries: [],
        leaderCommit: 0,
      };
      for (const result of [message, { ...message, round: 0 }])
        expect(call('same', result)).toEqual({ result });
    });

    test('names the student’s file in an error', () => {
      expect(call('first', [])).toMatchObject({
        error: { trace: expect.stringContaining(LANGUAGES[language].main) as unknown },
      });
    });
  });
}

describe.skipIf(!isInstalled('go'))('only the library for Go', () => {
  let program: Program;
  beforeAll(async () => {
    const place = { command: '.', cwd: await starterOf('go', 'raft', 'probe') };
    program = new Program(startProcess({ ...place, ...runnable(place) }), contract);
  });
  afterAll(() => void program.close());

  test('shows the type of a struct in an interface', () => {
    program.ask('event', START);
    const { state } = program.ask('state', { type: 'state', node: 1 });
    expect(state).toMatchObject({ role: { $type: 'leader', term: 1 } });
  });

  test('refuses the effects of a method whose receiver is a copy', () => {
    program.ask('event', { ...START, node: 2 });
    const { error } = program.ask('event', { type: 'timer', node: 2, nowMs: 0, name: 't' });
    expect(error?.message).toContain('this is a copy of the node');
  });

  test('names ValueOf if a text was converted to a Value', () => {
    expect(program.ask('call', { type: 'call', name: 'converted', args: ['milk'] })).toMatchObject({
      error: { message: expect.stringContaining('netsplit.ValueOf') },
    });
  });

  test('agrees with encoding/json', () => {
    const record = { client: 'c1', sequence: 1, Level: 'high', Value: { kind: 'get' } };
    expect(program.ask('call', { type: 'call', name: 'both', args: [record.Value] })).toEqual({
      result: [record, record],
    });
  });
});

describe.skipIf(!isInstalled('rust'))('only the library for Rust', () => {
  function call(cwd: string, name: string, ...args: unknown[]): unknown {
    const place = { command: '.', cwd };
    const program = new Program(startProcess({ ...place, ...runnable(place) }), contract);
    onTestFinished(() => void program.close());
    return program.ask('call', { type: 'call', name, args });
  }

  test('delivers each variant of an enum as itself', async () => {
    const sent = [
      { kind: 'Tick' },
      { kind: 'Ask', number: 1, last: null },
      { number: 1 },
      { kind: 'Pong', value: { number: 1 } },
      1,
      { kind: 'High', value: 1 },
    ];
    expect(call(await starterOf('rust', 'raft', 'probe'), 'variants')).toEqual({
      result: sent.map((json) => [true, json]),
    });
  });

  test('renames the field of a variant, and tells a variant with None from None', async () => {
    const sent = [{ kind: 'Wait', forMs: 1 }, { kind: 'Wait' }, { kind: 'Maybe', value: null }];
    expect(call(await starterOf('rust', 'raft', 'probe'), 'held')).toEqual({
      result: sent.map((json) => [true, json]),
    });
  });

  test('keeps all fields of a lab’s response whose kind another response shares', async () => {
    const cwd = await starterOf('rust', 'transactions');
    writeFileSync(
      join(cwd, 'node.rs'),
      `#[macro_use] mod netsplit; mod contract; use netsplit::Json;
      fn main() { netsplit::run(&[], &[("same", |args| args[0].to::<Vec<contract::TransactionsResponse>>().encode())]) }`,
    );
    const result = [{ kind: 'committed', reads: [] }, { kind: 'committed' }, { kind: 'aborted' }];
    expect(call(cwd, 'same', result)).toEqual({ result });
  });
});
