// Long titles and values in the viewer: a cut must show, and must leave the short facts readable.
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { Page } from 'playwright-core';
import { serveViewer, type Viewer } from '@netsplit/viewer';
import { openWindow, type Window } from './chromium.ts';
import { PATIENT } from './look.ts';

const LONG = 'a client does not retry before an answer can have come, '.repeat(3);
const REQUESTS = 6;

const lines = [
  {
    netsplitTrace: 1,
    lab: 'first-contact',
    subject: 'src',
    origin: { test: LONG },
    nodes: [{ id: 'c1' }],
    seed: '1',
    network: {},
    faults: [],
  },
  ...Array.from({ length: REQUESTS }, (_, at) => ({
    n: at + 1,
    t: at * 1000,
    node: 'c1',
    kind: 'request',
    id: `r${at + 1}`,
    request: { kind: 'echo', text: LONG },
    cause: [0, at],
    effects: [{ do: 'respond', id: `r${at + 1}`, response: 123_456 }],
  })),
  {
    violation: { n: REQUESTS, rule: LONG, message: `read ${JSON.stringify(Array(60).fill('r1'))}` },
  },
];

let viewer: Viewer;
let desk: Window;
let page: Page;

beforeAll(async () => {
  const text = lines.map((line) => JSON.stringify(line)).join('\n');
  viewer = await serveViewer({ trace: { text } });
  desk = await openWindow();
  page = await desk.context.newPage();
  await page.addInitScript(`
    window.painted = [];
    const { fillText } = CanvasRenderingContext2D.prototype;
    CanvasRenderingContext2D.prototype.fillText = function (text, ...place) {
      painted.push(text);
      fillText.call(this, text, ...place);
    };`);
  await page.goto(viewer.url);
  await page.locator('.violation-chip').waitFor();
});

afterAll(async () => {
  await desk.close();
  await viewer.close();
});

it('marks the cut in the label of an operation', async () => {
  const labels = (): Promise<string[]> => page.evaluate('painted.filter((t) => /^ec/.test(t))');
  await expect.poll(labels, PATIENT).not.toEqual([]);
  expect(await labels()).toContainEqual(expect.stringMatching(/…$/));
});

it('shows the subject and the number of the violating event beside a long title', async () => {
  const hiddenPixels = await page.evaluate(`(() => {
    const subject = document.querySelector('h1 [title=src]');
    const rule = document.querySelector('.violation-chip b');
    return [
      subject.scrollWidth - subject.clientWidth,
      Math.max(0, rule.getBoundingClientRect().left - rule.parentNode.getBoundingClientRect().right),
    ];
  })()`);
  expect(hiddenPixels).toEqual([0, 0]);
});

it('wraps a long list inside the box of the violation', async () => {
  const box = page.locator('.violated');
  expect(await box.evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth)).toBe(0);
});

it('keeps room for the states in a low window', async () => {
  await page.setViewportSize({ width: 1200, height: 640 });
  // The tables of a lab make the picture this high.
  await page.evaluate(`document.querySelector('.cluster .cut').style.height = '400px'`);
  expect((await page.locator('.now > .states').boundingBox())?.height).toBeGreaterThan(150);
});
