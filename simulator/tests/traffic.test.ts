import { expect, test } from 'vitest';
import { Traffic } from '../src/network/traffic.ts';

test('a direction counts beyond a byte, and its fork and its neighbour keep their own counts', () => {
  const traffic = new Traffic(3);
  traffic.next(0, 2);
  for (let count = 0; count < 255; count++) traffic.next(0, 1);
  const fork = traffic.fork();
  const next = (one: Traffic): number[] => [one.next(0, 1), one.next(0, 1), one.next(0, 2)];
  expect(next(traffic)).toEqual([255, 256, 1]);
  expect(next(fork)).toEqual([255, 256, 1]);
  expect(next(traffic.fork())).toEqual([257, 258, 2]);
});
