import fc from 'fast-check';
import { expect, test } from 'vitest';
import { JsonBytes, Piece } from '../../src/trace/json-bytes.ts';

function textOf(write: (json: JsonBytes) => void): string {
  const json = new JsonBytes();
  write(json);
  return new TextDecoder().decode(json.take());
}

test('plain data gets the text of JSON.stringify', () => {
  fc.assert(
    fc.property(fc.jsonValue({ stringUnit: 'binary' }), fc.jsonValue(), (...values) => {
      expect(textOf((json) => json.value(values))).toBe(JSON.stringify(values));
    }),
    { numRuns: 500 },
  );
});

test.each<[string, unknown]>([
  ['numbers around powers of ten', Array.from({ length: 24 }, (_, n) => [10 ** n - 1, 10 ** n])],
  ['other numbers', [-0, -1, 0.5, 2 ** 31 - 1, 2 ** 31, NaN, -Infinity]],
  ['escaped characters', ['"', '\\', '\n', '\u007f', 'é', '😀', '\ud800', { 'a"é': 1 }]],
  ['undefined', [undefined, { a: undefined }, { a: undefined, b: 1 }]],
  ['inherited fields', [Object.create({ a: 1 }), JSON.parse('{"__proto__":1}')]],
  ['long strings', ['a'.repeat(10_000), '€'.repeat(50_000)]],
  ['deep lists', JSON.parse(`${'['.repeat(1000)}${']'.repeat(1000)}`)],
])('%s get the text of JSON.stringify', (_name, value) => {
  expect(textOf((json) => json.value(value))).toBe(JSON.stringify(value));
});

test('pieces of any length stay whole while the buffer grows', () => {
  const texts = Array.from({ length: 2000 }, (_, at) => '{"abcdefghijk":~\u007f\n'.slice(at % 18));
  const text = textOf((json) => texts.forEach((one) => json.piece(new Piece(one))));
  expect(text).toBe(texts.join(''));
});
