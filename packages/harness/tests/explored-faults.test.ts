// A search tries each combination of its faults, and its report shows the run that it has found.
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { ClusterState } from '@netsplit/explorer';
import { Node, type NodeClass, type RequestId } from '@netsplit/simulator';
import { assert, expect, onTestFinished, test } from 'vitest';
import {
  clusterExploration,
  type Exploration,
  recordBroken,
  replay,
  runTests,
  subjectOf,
} from '../src/index.ts';

const reading = { work: '', section: '' };
const ASK = { node: 'n1', request: 'go' };
const always = (holds: (state: ClusterState) => boolean) =>
  [{ kind: 'always', name: 'all is well', holds }] as const;
const answersOf = ({ histories }: ClusterState): unknown[] =>
  Object.values(histories).flatMap((history) =>
    history.flatMap((event) => (event.kind === 'end' ? [event.result] : [])),
  );

/** The report of a search that must fail. Its trace and that of `netsplit explore` must have the same events, and replay. */
async function reportOf(node: NodeClass, more: Partial<Exploration>): Promise<string> {
  const traceDir = mkdtempSync(join(tmpdir(), 'netsplit-explored-'));
  onTestFinished(() => rmSync(traceDir, { recursive: true }));
  const explore = { nodes: { n1: 'node' }, requests: [ASK], properties: [], ...more };
  const searched = clusterExploration({
    id: 'A1',
    title: 'it',
    reading,
    violates: 'it holds',
    explore,
  });
  const tests = [searched];
  const subject = subjectOf({ node });
  const [result] = await runTests({ tests, subject, traceDir });
  expect(result?.status).toBe('failed');
  const search = subject.search(explore, {});
  search.advance();
  const [broken] = search.result().properties;
  assert(broken);
  const traces = [
    readFileSync(result?.failure?.traceFile ?? '', 'utf8'),
    await recordBroken(searched, subject, explore, broken),
  ];
  const [ofTest, ofExplore] = traces.map((trace) => trace.match(/^\{"n":.*/gm));
  expect(ofTest).not.toBeNull();
  expect(ofExplore).toEqual(ofTest);
  for (const trace of traces)
    expect(await replay(trace, subject, { tests })).toMatchObject({ kind: 'same' });
  expect(result?.failure?.text).not.toContain('may not show');
  return `${result?.failure?.text}\n${ofTest?.join('\n')}`;
}

class Synced extends Node<string, string, unknown> {
  save(key: string, value: unknown): void {
    this.disk.write(key, value);
    this.disk.sync();
  }
}

test('the copy of a message outlives a crash inside its handler', async () => {
  class Replica extends Synced {
    override onRequest(): void {
      this.send('n2', 'add');
    }
    override onMessage(): void {
      if (this.disk.read('isApplied') === true) return;
      this.save('sum', Number(this.disk.read('sum') ?? 0) + 1);
      this.save('isApplied', true);
    }
  }
  const report = await reportOf(Replica, {
    nodes: { n1: 'node', n2: 'node' },
    faults: { duplicates: 1, crashes: 1, insideHandlers: true },
    properties: always(({ nodes }) => nodes['n2']?.disk['sum'] !== 2),
  });
  expect(report).toContain('"key":"sum","value":2');
});

test.for([{}, { restarts: 'at once' }] as const)(
  'a node crashes in its recovery: %j',
  async (more) => {
    class Journal extends Synced {
      override onStart(): void {
        if (this.disk.read('journal') !== 'x') return;
        this.save('journal', 'empty');
        this.save('data', 'x');
      }
      override onRequest(id: RequestId): void {
        this.save('journal', 'x');
        this.respond(id, 'ok');
      }
    }
    const keepsX = (state: ClusterState): boolean =>
      answersOf(state).length === 0 || Object.values(state.nodes['n1']?.disk ?? {}).includes('x');
    const explore = (crashes: number) => ({
      nodes: { n1: 'node' },
      requests: [ASK],
      faults: { crashes, insideHandlers: true, ...more },
      properties: always(keepsX),
    });
    const report = await reportOf(Journal, explore(2));
    expect(report).toContain('"key":"journal","value":"empty"');
    expect(report).not.toContain('"key":"data"');
    const once = subjectOf({ node: Journal }).search(explore(1), {});
    once.advance();
    expect(once.result().properties[0]?.verdict).toBe('holds');
  },
);

test('a reported crash wipes the disk if the searched one does', async () => {
  class Tokens extends Synced {
    override onRequest(id: RequestId): void {
      this.save('token', Number(this.disk.read('token') ?? 0) + 1);
      this.respond(id, this.disk.read('token'));
    }
  }
  const report = await reportOf(Tokens, {
    requests: [ASK, ASK],
    faults: { crashes: 1, disk: 'wiped' },
    properties: always((state) => answersOf(state).join() !== '1,1'),
  });
  expect(report).toContain('answered r2: 1');
});

test('a report lists a restart once', async () => {
  class Lives extends Synced {
    life = 0;
    override onStart(): void {
      this.life = Number(this.disk.read('life') ?? 0) + 1;
      this.save('life', this.life);
    }
  }
  const report = await reportOf(Lives, {
    requests: [],
    faults: { crashes: 1 },
    properties: always(({ nodes }) => nodes['n1']?.fields['life'] !== 2),
  });
  expect(report.match(/#\d+ +n1 restart\w+/g)?.slice(1)).toEqual(['#4  n1 restarted']);
});

test('a report has the random numbers of the nodes’ first start', async () => {
  class Peer extends Synced {
    priority = 0;
    override onStart(): void {
      this.priority = this.random.integer(0, 1);
    }
    override onRequest(id: RequestId): void {
      this.respond(id, this.priority);
    }
  }
  const report = await reportOf(Peer, {
    nodes: { n1: 'node', n2: 'node' },
    requests: [{ ...ASK, node: 'n2' }],
    draws: [0, 0.5],
    properties: always((state) => !answersOf(state).includes(1)),
  });
  expect(report).toContain('answered r1: 1');
});

test('the advice names the limit on messages if that may hide a goal', async () => {
  class Asker extends Synced {
    hasHeard = false;
    override onRequest(): void {
      this.broadcast('ping');
    }
    override onMessage(): void {
      this.hasHeard = true;
    }
  }
  const report = await reportOf(Asker, {
    nodes: { n1: 'node', n2: 'node', n3: 'node' },
    messages: 1,
    properties: [
      {
        kind: 'sometimes',
        name: 'n2 hears',
        advice: 'Ping each peer.',
        holds: ({ nodes }) => !!nodes['n2']?.fields['hasHeard'],
      },
    ],
  });
  expect(report).toMatch(/Raise "messages".*Ping each peer/);
});
