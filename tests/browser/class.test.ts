import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { loadSubject, type Scenario } from '@netsplit/harness';
import { serveLive, serveViewer, type Viewer } from '@netsplit/viewer';
import type { Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { openWindow, type Window } from './chromium.ts';
import { look, type Look, number, PATIENT } from './look.ts';
import { heartbeats } from './runs.ts';

let desk: Window;
const viewers: Viewer[] = [];
const looks: Look[] = [];

beforeAll(async () => {
  desk = await openWindow();
  await desk.context.grantPermissions(['clipboard-read', 'clipboard-write']);
});

afterEach(async () => {
  const troubles = looks.flatMap((one) => one.troubles);
  for (const { page } of looks.splice(0)) await page.close();
  for (const viewer of viewers.splice(0)) await viewer.close();
  if (troubles.length > 0) throw new Error(troubles.join('\n'));
});

afterAll(() => desk.close());

async function recorded(isForClass = true): Promise<Viewer> {
  const [trace, other] = [heartbeats(160), heartbeats(160, 12)];
  const viewer = await serveViewer({ trace, beside: [other], isForClass });
  viewers.push(viewer);
  return viewer;
}

/** A session on the reference, under the name of a student's code. */
async function live(lab = 'first-contact', id = 'lost-reply'): Promise<Viewer> {
  const labDir = join(import.meta.dirname, '../../labs', lab);
  const { scenarios } = (await import(pathToFileURL(join(labDir, 'scenarios/index.ts')).href)) as {
    readonly scenarios: readonly Scenario[];
  };
  const subject = { ...(await loadSubject({ labDir, source: 'solution' })), name: 'src' };
  const viewer = await serveLive({
    lab: {
      title: lab,
      subject,
      scenarios,
      tests: [],
      reload: () => Promise.resolve(subject),
      watch: () => () => {},
      save: (name) => Promise.resolve(name),
    },
    opening: { kind: 'scenario', id },
    isForClass: true,
  });
  viewers.push(viewer);
  return viewer;
}

async function sit(url = ''): Promise<Page> {
  const one = await look(desk, url);
  looks.push(one);
  await one.page.locator('.plot').first().waitFor();
  return one.page;
}

/** Opens the presenter's page at event 5 of run b: the compared trace, or a new fork. */
async function presentRunB({ url }: Viewer, key: 'x' | 'f'): Promise<Page> {
  const page = await sit(`${url}#n=5`);
  if (key === 'x') await page.getByRole('region', { name: 'Runs' }).waitFor();
  await page.keyboard.press(key);
  await expect.poll(() => placeOf(page), PATIENT).toBe('b #5');
  return page;
}

/** The run and the event that a page shows: `b #5`. */
async function placeOf(page: Page): Promise<string> {
  const run = await page.locator('.run[aria-current=true] .id').innerText();
  return `${run} ${await number(page)}`;
}

async function copiedLink(page: Page): Promise<string> {
  await page.keyboard.press('e');
  await page.getByRole('button', { name: /^Link/ }).click();
  await page.getByText('Link: copied').waitFor();
  return page.evaluate<string>('navigator.clipboard.readText()');
}

describe.each([
  { kind: 'recorded runs', serve: () => recorded(), key: 'x' },
  { kind: 'a live session', serve: () => live(), key: 'f' },
] as const)('a class at $kind', ({ serve, key }) => {
  it('gets a link from the presenter that only follows', async () => {
    const viewer = await serve();
    const presenter = await presentRunB(viewer, key);
    await presenter.waitForURL(/fork=b/);
    const { hash } = new URL(presenter.url());
    expect(await copiedLink(presenter)).toBe(`${viewer.classUrls[0]}${hash}`);
  });

  it('follows the presenter into another run', async () => {
    const viewer = await serve();
    const reader = await sit(viewer.classUrls[0]);
    const presenter = await presentRunB(viewer, key);
    await expect.poll(() => placeOf(reader), PATIENT).toBe('b #5');
    await presenter.keyboard.press('x');
    await expect.poll(() => placeOf(reader), PATIENT).toBe('a #5');
  });

  it('finds the presenter after coming late, and after a reload', async () => {
    const viewer = await serve();
    await presentRunB(viewer, key);
    const reader = await sit(viewer.classUrls[0]);
    await expect.poll(() => placeOf(reader), PATIENT).toBe('b #5');
    await reader.keyboard.press('ArrowLeft');
    await reader.waitForURL(/n=4/);
    await reader.reload();
    await expect.poll(() => placeOf(reader), PATIENT).toBe('b #5');
  });

  it('is told that it follows, and has a way back', async () => {
    const viewer = await serve();
    const reader = await sit(viewer.classUrls[0]);
    const presenter = await presentRunB(viewer, key);
    expect(await reader.locator('header.top').innerText()).toContain('Following the presenter');
    expect(await presenter.locator('header.top').innerText()).not.toContain('presenter');
    await expect.poll(() => placeOf(reader), PATIENT).toBe('b #5');
    const back = reader.getByRole('button', { name: 'Back to the presenter' });
    expect(await back.count()).toBe(0);
    await reader.keyboard.press('x');
    await expect.poll(() => placeOf(reader), PATIENT).toBe('a #5');
    await back.click();
    await expect.poll(() => placeOf(reader), PATIENT).toBe('b #5');
    expect(await back.count()).toBe(0);
  });
});

it('copies the address of the page if there is no class', async () => {
  const viewer = await recorded(false);
  const page = await sit(`${viewer.url}#n=5`);
  expect(await copiedLink(page)).toBe(`${viewer.url}#n=5`);
});

describe('a page that follows', () => {
  it('offers no acts, and says why their keys do nothing', async () => {
    const reader = await sit((await live()).classUrls[0]);
    const text = await reader.locator('body').innerText();
    expect(text).not.toMatch(/Act by hand|your code/i);
    expect(text).toContain('the presenter’s code');
    await reader.keyboard.press('f');
    await reader.getByText('Only the presenter can change the run').waitFor();
  });

  it('has the score of a game, and is not asked to play', async () => {
    const reader = await sit((await live('paxos', 'your-turn')).classUrls[0]);
    const note = await reader.locator('.live-note').innerText();
    expect(note).toBe('The presenter plays. So far: 2 of 6 ballots.');
  });
});
