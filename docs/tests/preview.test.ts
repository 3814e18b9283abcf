import { expect, onTestFinished, test } from 'vitest';
import { serveFolder } from '../site/serve.ts';

test('the preview answers an address with a stray percent sign', async () => {
  const server = await serveFolder(import.meta.dirname, 0);
  onTestFinished(() => server.close());
  expect((await fetch(`${server.url}100%`)).status).toBe(404);
});
