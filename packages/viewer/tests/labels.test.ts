import { expect, it } from 'vitest';
import { faultSentencesAt } from '../src/model/fault-words.ts';
import { renderSvg } from '../src/svg/render.ts';
import { gossip, modelOf, TraceLines } from './trace-lines.ts';

const start = { kind: 'start', incarnation: 0 };

/** n2 has thirty outputs in a row. Then an old message arrives. */
function crowded() {
  const send = { do: 'send', to: 'n2', message: { kind: 'Promised' }, i: 0 };
  const decided = (change: unknown) => [
    { do: 'output', kind: 'decided', data: { id: 't1', outcome: 'committed', change } },
  ];
  const lines = new TraceLines(['n1', 'n2'])
    .event({ node: 'n1', ...start, effects: [send] })
    .event({ node: 'n2', ...start });
  for (let at = 0; at < 30; at += 1)
    lines.event({ node: 'n2', kind: 'request', id: `r${at}`, request: 'go', effects: decided(at) });
  return lines
    .event({ node: 'n2', kind: 'message', from: 'n1', cause: [1, 0], effects: decided(null) })
    .read();
}

it('the chosen event has its whole label in a crowd', () => {
  expect(renderSvg(crowded(), { highlight: 33 })).toContain('>decided t1, committed, change null<');
});

it('the message of the chosen event has its name in view, however old it is', () => {
  const svg = renderSvg(crowded(), { highlight: 33, fromEvent: 28 });
  expect(svg).toMatch(/<text[^>]* x="\d[^>]*>Promised</);
});

it('the line of faults says what each does, and has their sentences', () => {
  const faults = ['n2', 'n3', 'n4'].map(
    (to) => ({ kind: 'link', atMs: 0, from: 'n1', to, lossProbability: 1 }) as const,
  );
  const model = modelOf(gossip(30, { faults }));
  expect(model.faultLine[0]?.label).toMatch(/^3 faults: n1 → n2 loses 100 % · n1 → n3/);
  expect(faultSentencesAt(model.faults, 29)).toContain(
    'the link from n1 to n4 now loses 100 % of its messages',
  );
});
