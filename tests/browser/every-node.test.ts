import { existsSync, readdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { loadSubject, type Scenario } from '@netsplit/harness';
import { TraceText, TraceWriter } from '@netsplit/simulator';
import { serveViewer, type Viewer } from '@netsplit/viewer';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { isTried } from '../course/some-labs.ts';
import { openWindow, type Window } from './chromium.ts';
import { look, open, PATIENT } from './look.ts';
import { strayCaptions } from './stray-captions.ts';
import { heartbeats } from './runs.ts';

const LABS = resolve(import.meta.dirname, '../../labs');
const NAMES = readdirSync(LABS).filter((name) => existsSync(join(LABS, name, 'lab.json')));
/** A small laptop's browser is 720 pixels high. A scenario's story takes 48 of them. */
const LAPTOP = { width: 1280, height: 720 - 48 };
/** Lanes of larger clusters are scrolled. */
const MOST_NODES = 9;

let viewer: Viewer;
let laptop: Window;

beforeAll(async () => {
  viewer = await serveViewer({ trace: { text: heartbeats(20).text } });
  laptop = await openWindow(LAPTOP);
});

afterAll(async () => {
  await laptop.close();
  await viewer.close();
});

test.each(NAMES.filter(isTried))(
  '%s: every node of every scenario is in view on a small laptop',
  async (lab) => {
    const labDir = join(LABS, lab);
    const subject = await loadSubject({ labDir, source: 'solution' });
    const { scenarios } = (await import(join(labDir, 'scenarios/index.ts'))) as {
      scenarios: readonly Scenario[];
    };
    const { page } = await look(laptop, viewer.url);
    for (const scenario of scenarios) {
      const text = new TraceText();
      const { story } = await scenario.run(subject, {
        recorder: (cluster) =>
          cluster === 0 ? new TraceWriter(text, { lab: scenario.id }) : undefined,
      });
      const trace = text.toString();
      expect(strayCaptions(story, trace), scenario.id).toEqual([]);
      const { nodes } = JSON.parse(trace.slice(0, trace.indexOf('\n'))) as { nodes: unknown[] };
      await open(page, `${scenario.id}.trace`, trace);
      await expect.poll(() => page.locator('.top h1').innerText(), PATIENT).toContain(scenario.id);
      if (nodes.length > MOST_NODES) continue;
      // The lanes take their places a frame after the title.
      await expect
        .poll(() => lanesInView(page), { ...PATIENT, message: scenario.id })
        .toBe(nodes.length);
      expect(await page.locator('.ring .node').count(), scenario.id).toBe(nodes.length);
    }
    await page.close();
  },
);

async function lanesInView(page: Page): Promise<number> {
  const plot = await page.locator('.plot').boundingBox();
  const lanes = await Promise.all(
    (await page.locator('.lane-name').all()).map((lane) => lane.boundingBox()),
  );
  const bottom = (plot?.y ?? 0) + (plot?.height ?? 0);
  return lanes.filter((lane) => lane !== null && lane.y + lane.height <= bottom + 1).length;
}
