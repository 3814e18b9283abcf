// The viewer opens a failure with its advice and its reading in view.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { serveViewer, type Viewer, wholePage } from '@netsplit/viewer';
import { openWindow, type Window } from './chromium.ts';
import { look, PATIENT } from './look.ts';
import { heartbeats, MARKUP } from './runs.ts';

const long = (words: string, times: number): string => `${words} `.repeat(times).trim();

/** As long as the report of a mistake in Raft. */
const trace = {
  text: heartbeats(60)
    .text.replace('was not heard', long('was not heard by anybody,', 7))
    .replace(
      '"advice":"Beat again."',
      `"conclusion":"${long('A beat was lost on its way.', 7)}","advice":"${long('Beat again, and wait for the answer.', 5)} Call \`send\`."`,
    ),
};
const title = `On "Beats" </script>${MARKUP} (1984)`;
const titles = { 'a-paper': title };

const folder = mkdtempSync(join(tmpdir(), 'netsplit-failure-'));
let viewer: Viewer;
let window: Window;

beforeAll(async () => {
  viewer = await serveViewer({ trace, titles });
  window = await openWindow();
});

afterAll(async () => {
  await window.close();
  await viewer.close();
  rmSync(folder, { recursive: true });
});

/** The findings that are cut off by the pane of the event. */
async function hiddenIn(page: Page): Promise<readonly string[]> {
  const pane = await page.locator('section.event').boundingBox();
  const hidden = [];
  for (const finding of await page.locator('.violated .finding').all()) {
    const box = await finding.boundingBox();
    const isIn = box && pane && box.y >= pane.y && box.y + box.height <= pane.y + pane.height;
    if (isIn !== true) hidden.push(await finding.innerText());
  }
  return hidden;
}

test.each([
  [1280, 800],
  [1440, 800],
  [1280, 640],
])('conclusion and advice are in view in a window of %i by %i', async (width, height) => {
  const page = await window.context.newPage();
  await page.setViewportSize({ width, height });
  await page.goto(viewer.url);
  await expect.poll(() => page.locator('.violated .finding').count(), PATIENT).toBe(2);
  expect(await page.locator('.violated .finding code').allInnerTexts()).toEqual(['send']);
  await expect.poll(() => hiddenIn(page), { timeout: 5000 }).toEqual([]);

  const diagram = page.locator('.diagram').first();
  const before = await diagram.boundingBox();
  expect(before?.height).toBeGreaterThan(140);
  await page.keyboard.press('ArrowLeft');
  await page.locator('.violated').waitFor({ state: 'detached' });
  expect(await diagram.boundingBox()).toEqual(before);
  expect(await page.locator('section.event').evaluate((pane) => pane.scrollTop)).toBe(0);
  await page.close();
});

test('a reading has its title, on a served page and in a file', async () => {
  const file = join(folder, 'failure.html');
  writeFileSync(file, await wholePage({ trace, titles }));
  for (const url of [viewer.url, pathToFileURL(file).href]) {
    const { page, troubles } = await look(window, url);
    expect(await page.locator('.violated small').innerText()).toBe(`${title}, 3.1`);
    expect(troubles).toEqual([]);
    await page.close();
  }
});

test('the tour covers no part of the run', async () => {
  const first = await openWindow({ isFirstVisit: true });
  onTestFinished(() => first.close());
  const page = await first.context.newPage();
  await page.goto(viewer.url);
  await page.locator('.violated').waitFor();
  for (const button of ['Next', 'Next', 'Next', 'Begin']) {
    const tour = await page.locator('.coach').boundingBox();
    const run = await page.locator('.workbench').boundingBox();
    expect(tour && tour.y + tour.height).toBeLessThanOrEqual(run?.y ?? 0);
    await page.getByRole('button', { name: button, exact: true }).click();
  }
});
