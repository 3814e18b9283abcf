import { expect, test } from 'vitest';
import { findSlips } from '../src/index.ts';

function slipsOf(statements: string): string[] {
  const text = `class Other { plain = new Map(); }
class Server extends Node<Message> {
  heard = new Map<string, number>(); seen = new Set(); plain = {}; list = [];
  onStart() { this.setTimer('ping', 1); }
  onTimer(name: string) { ${statements} }
}`;
  return findSlips([{ path: '', name: 'src/index.ts', text }]).map(
    ({ line, what, cure }) => `${line} ${what}: ${cure}`,
  );
}

test.each([
  [
    'for (const s in this.heard) f(s);',
    'for … in sees no entries of a Map: use for … of this.heard.keys()',
  ],
  ['f(s in this.seen);', 'the operator in sees no entries of a Set: use this.seen.has(…)'],
  [
    'f(Object.values(this.heard));',
    'Object.values sees no entries of a Map: use [...this.heard.values()]',
  ],
  ['f(JSON.stringify(this.seen));', 'JSON.stringify sees no entries of a Set: use [...this.seen]'],
  [
    'f({ ...this.heard });',
    'a spread into an object sees no entries of a Map: use [...this.heard]',
  ],
  ['f(this.heard.length);', '.length sees no entries of a Map: use this.heard.size'],
  [
    'delete (this.heard as any)[s];',
    'a key in brackets sees no entries of a Map: use its methods get, set, has and delete',
  ],
  ['f(40 * 2 ^ tries);', '^ is the exclusive or of bits: for a power, write **'],
  ['f(40 * (2 ^ tries));', '^ is the exclusive or of bits: for a power, write **'],
  ['count =+ each.size;', '=+ replaces the old value: write +='],
  ['count=+1;', '=+ replaces the old value: write +='],
  ["f('${String(n)}');", 'these quotes put no value into the text: use backticks'],
  ['count =- 1;', '=- replaces the old value: write -='],
  [
    'this.next = this.next++;',
    '++ gives the old value, and = puts that back: leave out the assignment',
  ],
  [
    'f(this.heard.get(s) ?? 0 + 1);',
    '+ binds more tightly than ??, so it adds only to the default: write `(value ?? 0) + …`',
  ],
  ["f('retry ${number}');", 'these quotes put no value into the text: use backticks'],
  [
    'this.list.forEach(this.onStart);',
    'forEach calls onStart without its `this`: pass an arrow function that calls this.onStart(…)',
  ],
  ['if (n) this.onStart;', 'this name alone does nothing: to call a method, add parentheses'],
  ['if (this.view = 0) f();', 'this condition assigns a value: compare with ==='],
  [
    'f([term, index] >= own);',
    '>= compares lists as texts, in which 10 comes before 9: compare their items one by one',
  ],
  ['f(this.list[-1]);', '[-1] does not count from the end of a list: use .at(-1)'],
  [
    'this.list.filter(f);',
    'filter leaves a list as it is, and returns a new one: assign the result',
  ],
  [
    'f(Array(3).fill([]));',
    'fill puts one and the same object into every place: use Array.from({ length }, () => …)',
  ],
  [
    'this.list.forEach((one) => { if (one) return false; });',
    'this return ends only one call of the function in forEach: use for … of, some or every',
  ],
  ...[
    'for (let i = 0; i < this.list.length; i++) if (f(i)) this.list.splice(i, 1);',
    'for (const [i, one] of this.list.entries()) { if (f(one)) return; this.list.splice(i, 1); }',
    'this.list.forEach((one, i) => { if (f(one)) this.list.splice(i, 1); });',
  ].map((loop) => [
    loop,
    'the next item moves to the index i, and the loop skips it: keep the other items with filter instead',
  ]),
  ['this.view === 1;', 'the result of === is not used: add a return, or assign with ='],
  ["if (name === 'Ping') f();", "no timer has the name 'Ping': your code sets 'ping'"],
  [
    "switch (name) { case 'ping': case 'pong': default: }",
    "no timer has the name 'pong': your code sets 'ping'",
  ],
])('%s is a slip', (statements, expected) => {
  expect(slipsOf(statements)).toEqual([`5 ${expected}`]);
});

test.each([
  'for (const s in this.plain) f(Object.keys(other.heard), Object.keys(this.heard.get(s)));',
  'f([...this.heard], { heard: this.heard }, JSON.stringify(this.heard, replacer));',
  'if ((next = this.list.shift())) f(this.list[next - 1], this.list[-next]);',
  'this.list = this.list.filter(f); this.filter(); this.list.sort(); isDue && f();',
  "if (name === 'ping' || this.role === 'leader') f();",
  "if (name === 'retry 1') this.setTimer(`retry ${n}`, 1);",
  "if (name !== 'now') this.onTimer('now');",
  "class Mine extends Given {} if (name === 'tick') f();",
  'f(Array(3).fill(0), Array(3).fill(null));',
  'this.list.forEach((one) => { if (one) return; f(() => { return true; }); return f(one); });',
  'for (let i = 0; i < this.list.length; i++) if (f(i)) this.list.splice(i--, 1);',
  'for (let i = 0; i < this.list.length; i++) if (f(i)) { this.list.splice(i, 1); i -= 1; }',
  'for (let i = 0; i < this.list.length; i++) if (f(i)) { this.list.splice(i, 1); break; }',
  'for (let i = 0; i < this.list.length; i++) if (f(i)) return this.list.splice(i, 1);',
  'for (let i = 9; i >= 0; i--) this.list.splice(i, 1);',
  'for (let i = 0; i < this.list.length; i++) { this.list.splice(i, 1, 0); this.lists[i].splice(j, 1); }',
  'this.list.forEach((one, i) => { if (f(one)) this.other.splice(i, 1); return null; });',
  'for (const [at, list] of this.heard.entries()) list.splice(at, 1);',
  'for (let i = 0; i < this.list.length; i++) this.other.splice(i, 1);',
  'for (let i = 0; i < this.list.length; i++) this.list.splice(i, 0);',
  'f(this.list.length, this.plain[s], this.heard[Symbol.iterator], this.heard["size"]);',
  'f(hash ^ 2, (hash * 31) ^ code, 2 ** tries); count = -1; count = +text; count = -(a + b);',
  'open.number = this.number++; number = this.number++; this.next = ++this.next; a[i] = a[j]++;',
  'f((this.heard.get(s) ?? 0) + 1, last ?? first + 1, `retry ${number}`, "$ {");',
  'this.list.forEach(this.onStart, this); this.list.forEach(this.plain); f(this.onStart);',
  'this.onStart = this.onStart.bind(this); this.list.forEach(this.onStart);',
  'class A { twice(n) { return 2 * n; } all() { return [1].map(this.twice); } }',
  'f(0b10 ^ n, 0x2 ^ n, last ?? (0 + 1)); count=-1; direction = +1;',
  'f({ heard: [1], size() { return this.heard.length; } });',
  'unknown syntax',
])('%s is no slip', (statements) => {
  expect(slipsOf(statements)).toEqual([]);
});

test.each([
  ['this.table.from = message.n;', ['write this.table[from]']],
  ['this.table[from] = message.n; this.table.n = message.n;', []],
  ['this.table.from = from; this.latest.from = message.first;', []],
])('an object as a table of senders: %s', (statements, cures) => {
  const text = `class S { table = {}; latest = { from: 0 }; onMessage(from, message) { ${statements} } }`;
  expect(findSlips([{ path: '', name: 'src/index.ts', text }]).map(({ cure }) => cure)).toEqual(
    cures,
  );
});

test.each([
  ['onStart() { this.ready = true; }', /^onStart of Replica reads the log.*super\.onStart\(\)/],
  ['override onTimer() { f(); }', /^onTimer of Replica.*use onTick/],
  ['onMessage() {}', /^onMessage of Replica.*use onMessageFrom/],
  ['onStart() { super.onStart(); } onTick() {}', /^$/],
])('a server with a replicated log and %s', (method, said) => {
  const slipsWith = (entries: string): string =>
    findSlips([
      {
        path: '',
        name: 'src/index.ts',
        text: `class S extends Replica<E> { ${entries} ${method} }`,
      },
    ])
      .map(({ what, cure }) => `${what}: ${cure}`)
      .join();
  expect(slipsWith('onEntry() {}')).toMatch(said);
  // In other labs, Replica is the student's own class.
  expect(slipsWith('')).toBe('');
});
