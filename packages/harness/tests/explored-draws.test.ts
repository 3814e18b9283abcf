import { Node } from '@netsplit/simulator';
import { expect, test } from 'vitest';
import { clusterExploration, replay, runTests, subjectOf } from '../src/index.ts';
import { readFileSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

class Gambler extends Node<string, string> {
  isAsked = false;

  override onRequest(): void {
    this.send(this.random.pick(this.peers), 'hello');
  }

  override onMessage(): void {
    this.isAsked = true;
  }
}

const nobodyIsAsked = clusterExploration({
  id: 'A1',
  title: 'nobody is asked',
  reading: { work: '', section: '' },
  violates: 'nobody is asked',
  explore: {
    nodes: { n1: 'node', n2: 'node', n3: 'node', n4: 'node' },
    requests: [{ node: 'n1', request: 'go' }],
    draws: [0],
    properties: [
      {
        kind: 'always',
        name: 'nobody is asked',
        holds: ({ nodes }) =>
          Object.values(nodes).every(({ fields }) => fields['isAsked'] !== true),
      },
    ],
  },
});

/** It asks n2 only while its clock is young, and a search never moves the clock. */
class Hasty extends Gambler {
  override onRequest(): void {
    this.send(this.now() < 100 ? 'n2' : 'n1', 'hello');
  }
}

test.for([
  { what: 'random choice', node: Gambler, seed: 1 },
  { what: 'random choice', node: Gambler, seed: 2 },
  { what: 'random choice', node: Gambler, seed: 3 },
  { what: 'time', node: Hasty, seed: 1 },
])(
  'a report shows the $what of the search, with seed $seed',
  async ({ node, seed }, { onTestFinished }) => {
    const traceDir = mkdtempSync(join(tmpdir(), 'netsplit-draws-'));
    onTestFinished(() => rmSync(traceDir, { recursive: true }));
    const subject = subjectOf({ node });
    const tests = [nobodyIsAsked];
    const [result] = await runTests({ tests, subject, seed, traceDir });
    expect(result?.failure?.events.at(-1)?.sentence).toContain('n2');
    expect(result?.failure?.text).not.toContain('may not show');
    const trace = readFileSync(result?.failure?.traceFile ?? '', 'utf8');
    expect(await replay(trace, subject, { tests })).toMatchObject({ kind: 'same' });
  },
);
