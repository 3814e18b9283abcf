// Slips that are typical of a language. Each fails a test far from its line, so the report has to name that line.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { defineContract, labTest, runTests } from '@netsplit/harness';
import { adviceIn, openProgram, type ProgramSubject } from '../src/index.ts';
import { type Language, LANGUAGES } from '../src/language.ts';
import { isInstalled, LABS, removeStarters, starterOf } from './programs.ts';

afterAll(removeStarters);

const contract = defineContract({ lab: 'first-contact', roles: { server: 'Server' } });
const folders = new Map<Language, string>();

function prepare(language: Language): void {
  beforeAll(async () => {
    folders.set(language, await starterOf(language, 'first-contact'));
  });
}

function open(language: Language, source: string, limitMs?: number): ProgramSubject {
  const cwd = folders.get(language) ?? '';
  writeFileSync(join(cwd, LANGUAGES[language].main), source);
  const labDir = join(LABS, 'first-contact');
  const subject = openProgram({ command: '.', cwd, contract, labDir, limitMs });
  onTestFinished(() => subject.close());
  return subject;
}

/** The failure of a test that sends one request. If `isMet`, only the code itself can fail it. */
async function failureOf(subject: ProgramSubject, isMet = false) {
  const one = labTest({
    id: 'A1',
    title: 'it fails',
    reading: { work: '', section: '' },
    guide: 'Read on.',
    run: async (code) => {
      const cluster = code.cluster({ nodes: { s1: 'server' } });
      cluster.request('s1', { kind: 'echo', text: 'hello' });
      await cluster.runFor(1);
      cluster.expect(isMet, 'it has failed');
    },
  });
  return (await runTests({ tests: [one], subject, twice: isMet }))[0]?.failure;
}

describe.skipIf(!isInstalled('python'))('in Python', () => {
  prepare('python');

  /** `handler` is line 4, and `rest` follows it. */
  const python = (handler: string, rest = '', limitMs?: number): ProgramSubject =>
    open(
      'python',
      `import netsplit, random, uuid
class Server(netsplit.Node):
    def on_request(self, id, request):
        ${handler}
${rest}
netsplit.run({"server": Server})`,
      limitMs,
    );

  test.each([
    ['pass', 'class Book:\n    seen = {}\n    def add(self): self.seen[1] = 2', /:6: .*share/],
    [
      'pass',
      'class Book:\n    def __init__(self, seen={}): self.all = seen\n    def add(self): self.all[1] = 2',
      /:6: .*default/,
    ],
    ['request["kind"] is "echo"', '', /:4: 'is' asks/],
    ['pass', '    def vote(self, sender): return self.voted is sender', /:5: 'is' asks/],
    ['self.votes = set(self.id)', '', /:4: .*letters/],
    ['random.seed(42)', '', /:4: .*same numbers/],
    ['self.dice = random.Random(42); self.dice.random()', '', /:4: .*same numbers/],
    ['pass', '    def on_timeout(self, name): pass', /:5: nothing calls on_timeout.*on_timer/],
    ['pass', '    def on_request(self, id, request): pass', /:5: .*replaces the one at line 3/],
    ['self.output = []; self.output("a", 1)', '', /:4: .*hides the method/],
    ['self.write("open", {1: "r1"})', '', /^s1 wrote a dict with the key "1"/],
    ['self.respond(id, {"kind": "echoed", "Text": ""})', '', /'Text' has to be spelled 'text'/],
  ])('advice names %j %j', async (handler, rest, advice) => {
    expect((await failureOf(python(handler, rest)))?.advice).toMatch(advice);
  });

  test('advice names nothing in right code that looks alike', async () => {
    const rest = `    log = []
    def on_timeout(self): self.log.append(1)
    def on_timer(self, name): self.on_timeout()
    def vote(self, m, sender): return m["role"] is Role.LEADER or m["by"] is None or sender is not None
    def load(self): return {int(key): value for key, value in self.read("open").items()}
class Child(Server):
    votes = set()
    def on_timer(self, name): self.votes.add(name)
class Book:
    seen = {}
    names = ["a"]
    def __init__(self, seen={}, more=[]):
        self.seen = dict(seen)
        self.seen[1] = self.names[0]
        self.unused = random.Random(0)
def upper(text, cache={}):
    if text not in cache: cache[text] = text.upper()
    return cache[text]
random.seed(1)`;
    const handler = 'self.write("open", {1: 2}); self.respond(id, {"kind": "echoed", "text": ""})';
    expect((await failureOf(python(handler, rest)))?.advice).toBe('Read on.');
  });

  test.each([
    ['request.kind', /message\["kind"\]/],
    ['self.broadcast({1})', /sorted\(/],
    ['self.broadcast(self)', /dataclasses\.asdict/],
    ['{[1]: 2}', /A tuple .* as a list/],
  ])('the error of %s has a cure', async (handler, cure) => {
    expect((await failureOf(python(handler)))?.violation.sentence).toMatch(cure);
  });

  test('runs that differ name the line that may cause it', async () => {
    const failure = await failureOf(python('self.output("id", str(uuid.uuid4()))'), true);
    expect(failure?.advice).toMatch(/node\.py:4 uses uuid/);
  });

  test('a backtrace as Rust prints it keeps only frames of the student', async () => {
    const own = ['stack backtrace:', '   1: node::Client::ask', '             at ./node.rs:4:1'];
    const others = [
      '   2: node::netsplit::handle',
      '             at ./netsplit.rs:9:1',
      '   3: std::panic::catch_unwind',
    ];
    const text = JSON.stringify([...own, ...others].join('\n'));
    const failure = await failureOf(python(`import sys; print(${text}, file=sys.stderr)`));
    expect(failure?.printed?.map((line) => line.text)).toEqual(own);
  });

  test('an endless loop shows only lines of the student', async () => {
    const failure = await failureOf(python('while True: self.keys()', '', 200));
    expect(failure?.text).toMatch(/node\.py", line 4/);
    expect(failure?.text).not.toMatch(/netsplit\.py|Fatal Python|Current thread/);
  });
});

describe.skipIf(!isInstalled('go'))('in Go', () => {
  prepare('go');

  /** `rest` begins in line 5. */
  const go = (handler: string, rest = ''): ProgramSubject =>
    open(
      'go',
      `package main
import ("lab/netsplit"; "runtime/debug")
type Server struct { netsplit.Node; open map[int]bool }
func (n *Server) OnRequest(id string, request netsplit.Value) { ${handler} }
${rest}
func main() { debug.SetMaxStack(1 << 16); netsplit.Run(netsplit.Roles{"server": &Server{}}, nil) }`,
    );

  test.each([
    ['n.open[1] = true', 'func (n Server) OnStart() { n.open = map[int]bool{} }', /:5: .*a copy/],
    ['', 'func (n *Server) onTimer(name string) {}', /:5: nothing calls this method.*OnTimer/],
    ['_ = netsplit.As[any]("1").(int)', '', /float64.*struct/s],
    ['n.deep()', 'func (n *Server) deep() { n.deep(); n.deep() }', /node\.go:5, again and again/],
  ])('the report names %j %j', async (handler, rest, said) => {
    const failure = await failureOf(go(handler, rest));
    expect(`${failure?.violation.sentence} ${failure?.advice}`).toMatch(said);
  });

  test('runs that differ name the range over a map that acts', async () => {
    const rest = `func (n *Server) OnStart() { n.open = map[int]bool{}; for len(n.open) < 99 { n.open[len(n.open)] = true } }
func (n *Server) clear() { for key := range n.open { delete(n.open, key) } }`;
    const failure = await failureOf(
      go('for key := range n.open { n.Output("key", key) }', rest),
      true,
    );
    expect(failure?.advice).toMatch(/node\.go:4 ranges over a map/);
    expect(failure?.advice).not.toContain('node.go:6');
  });
});

test('advice names the contract of the language, and no starter in TypeScript', () => {
  expect(adviceIn('go', "See contract.ts. In the starter, message.kind is 'ask'. Go on.")).toBe(
    'See contract.go. Go on.',
  );
});
