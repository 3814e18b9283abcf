import { StaleCopies, type StaleCopiesSpec } from '@netsplit/harness';
import { type Fault, hostNode, Node, Simulation } from '@netsplit/simulator';
import { expect, test } from 'vitest';

/** n1 sends a, a, b, b, c, c, d and d, one every 10 ms. */
class Speller extends Node<string> {
  left = 'aabbccdd'.split('');
  heard = '';

  override onStart(): void {
    if (this.id === 'n1') this.onTimer();
  }

  override onTimer(): void {
    this.send('n2', this.left.shift() ?? '');
    if (this.left.length > 0) this.setTimer('next', 10);
  }

  override onMessage(_from: string, letter: string): void {
    this.heard += letter;
  }
}

function heardWith(more: Partial<StaleCopiesSpec>, faults: Fault[] = []): string {
  const nodes = ['n1', 'n2'];
  const simulation = new Simulation({
    seed: 1,
    nodes: nodes.map((id) => ({ id, create: (context) => hostNode(Speller, context) })),
    network: { delayMs: 1 },
    faults,
    scheduler: new StaleCopies({
      nodes,
      between: nodes,
      untilMs: 60,
      every: 1,
      losesFirst: false,
      ...more,
    }),
  });
  simulation.runFor(200);
  return String(simulation.fields('n2')?.['heard']);
}

test.each([
  ['earlier messages follow each new one, until the network is calm', {}, 'a a ba b cba c d d'],
  ['they follow every second one', { every: 2 }, 'a a b b cba c d d'],
  ['each first message is lost', { losesFirst: true }, 'a ba cba d d'],
  ['other nodes are not disturbed', { between: ['n2'] }, 'a a b b c c d d'],
])('StaleCopies: %s', (_, more, heard) => {
  expect(heardWith(more)).toBe(heard.replaceAll(' ', ''));
});

test('StaleCopies neither floods a paused receiver nor loses its messages', () => {
  const heard = heardWith({}, [{ kind: 'pause', node: 'n2', atMs: 15, forMs: 30 }]);
  expect(heard.length).toBeLessThanOrEqual(heardWith({}).length);
  expect(heard).toMatch(/^aa.*b.*b.*c.*c.*dd$/);
});
