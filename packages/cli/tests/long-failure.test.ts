import { statSync, utimesSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { asked, typed } from './in-process.ts';
import { LoneLab } from './lone-lab.ts';

const TRACE = '.netsplit/failures/echo-A1.trace.ndjson';

const TICKS = `import { Node } from '@netsplit/simulator/node';
export class Server extends Node {}
export class Client extends Node {
  ticks = 0;
  override onRequest() { this.setTimer('tick', 0.04); }
  override onTimer() {
    this.ticks += 1;
    this.setTimer('tick', 0.04);
  }
}`;

async function failedLab(): Promise<LoneLab> {
  const lab = new LoneLab();
  lab.write('src/index.ts', TICKS);
  await typed(lab, 'test', 'A1');
  return lab;
}

const violationOf = (lab: LoneLab) => JSON.parse(String(/^\{"violation".*/m.exec(lab.read(TRACE))));
const timeOf = (lab: LoneLab) => statSync(join(lab.dir, TRACE)).mtime;

test('step adds the fields to a long failure once, and keeps its findings', async () => {
  const lab = await failedLab();
  const [recorded, violation, time] = [lab.read(TRACE), violationOf(lab), timeOf(lab)];
  expect(recorded).not.toContain('"state"');
  for (const words of [['A1'], [], [join(lab.dir, TRACE)]]) {
    lab.write(TRACE, recorded);
    utimesSync(join(lab.dir, TRACE), time, time);
    expect((await asked(lab, 'step', ...words, '--at', '103')).state).toEqual({ ticks: 100 });
    expect([violationOf(lab), timeOf(lab)]).toEqual([violation, time]);
  }
  expect((await typed(lab, 'step', 'A1')).stderr).toBe('');
});

test('a long failure stays as recorded if its lab is not named, or its test or code has changed', async () => {
  const lab = await failedLab();
  const recorded = lab.read(TRACE);
  expect((await typed({ dir: dirname(lab.dir) }, 'step', join(lab.dir, TRACE))).stderr).toBe('');
  expect(lab.read(TRACE)).toBe(recorded);

  const ofOtherTest = recorded.replace('"hello"', '"other"');
  lab.write(TRACE, ofOtherTest);
  expect((await typed(lab, 'step', 'A1')).stderr).toContain('It opens without fields');
  lab.solve();
  expect((await typed(lab, 'step', 'A1')).stderr).toMatch(/^Your code has changed/);
  expect(lab.read(TRACE)).toBe(ofOtherTest);
});
