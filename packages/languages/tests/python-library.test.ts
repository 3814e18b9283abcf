import { spawnSync } from 'node:child_process';
import { dirname } from 'node:path';
import { expect, test } from 'vitest';
import { PYTHON_LIBRARY } from '../src/index.ts';
import { isInstalled } from './programs.ts';

const hasPython = isInstalled('python');

/** Sends lines to a program in Python, and returns its answers. */
function answersOf(program: string, ...lines: readonly object[]): readonly unknown[] {
  const { stdout, stderr } = spawnSync('python3', ['-c', program], {
    encoding: 'utf8',
    env: { ...process.env, PYTHONPATH: dirname(PYTHON_LIBRARY) },
    input: lines.map((line) => `${JSON.stringify(line)}\n`).join(''),
  });
  expect(stderr).toBe('');
  return stdout
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line) as unknown);
}

const START = {
  type: 'start',
  node: 1,
  nowMs: 0,
  role: 'node',
  id: 'n1',
  peers: [],
  seed: 1,
  disk: {},
};

test.skipIf(!hasPython)('the state of a node in Python is JSON, whatever its fields hold', () => {
  const program = `
import collections, enum
from netsplit import Node, run

class Slotted:
    __slots__ = ("term",)

class Helper:
    def __init__(self, node):
        self.node, self.self = node, self

class Odd(Node):
    def __init__(self):
        self.helper = Helper(self)
        self.least, self.pairs, self.names = float("inf"), {(1, 2): 3, 4: 5}, {"b", "a"}
        self.queue, self.slotted, self.role = collections.deque([1]), Slotted(), enum.Enum("Role", "LEADER").LEADER
        self.slotted.term = 2**60
        self.later = (number for number in [1])

run({"node": Odd})
`;
  expect(answersOf(program, START, { type: 'state', node: 1 })).toEqual([
    { effects: [] },
    {
      state: {
        helper: { $class: 'Helper', node: '<Odd>', self: '<Helper>' },
        least: 'inf',
        pairs: { '[1, 2]': 3, '4': 5 },
        names: { $set: ['a', 'b'] },
        queue: [1],
        slotted: { $class: 'Slotted', term: '1152921504606846976' },
        role: 'LEADER',
        later: '<generator>',
      },
    },
  ]);
});

test.skipIf(!hasPython)(
  'what a node in Python prints and throws is answered with its effects',
  () => {
    const program = `
from netsplit import Node, run

class Odd(Node):
    def on_start(self):
        print("half a line", end="")
        self.send("n2", [1])
        self.send("n2", {1})

run({"node": Odd})
`;
    expect(answersOf(program, START, { ...START, node: 2, role: 'other' })).toEqual([
      {
        effects: [
          { do: 'send', to: 'n2', message: [1] },
          { do: 'log', text: 'half a line' },
        ],
        error: {
          message: expect.stringMatching(/^TypeError: send takes dicts.*set/) as unknown,
          trace: expect.stringContaining('line 8, in on_start') as unknown,
        },
      },
      { error: { message: "run() got no class for the role 'other'" } },
    ]);
  },
);

const TIMER = { type: 'timer', nowMs: 0, name: 'tick' };
const COPY = { type: 'copy', node: 2, of: 1 };

test.skipIf(!hasPython)(
  'a function in a field acts on the copy of its node, and shows what it holds',
  () => {
    const program = `
import collections, enum
from netsplit import Node, run

class Counts(Node):
    def on_start(self):
        count, role = 0, enum.Enum("Role", "LEADER").LEADER
        def step():
            nonlocal count
            count += 1
        self.step, self.tell = step, lambda node=self: node.send("n2", [count, self.role is role])
        self.role, self.zeros, self.bound = role, collections.defaultdict(lambda: 0), self.__act

    def __act(self):
        self.step()
        self.tell()

    def on_timer(self, name):
        self.bound()

run({"node": Counts})
`;
    const sent = { effects: [{ do: 'send', to: 'n2', message: [1, true] }] };
    const events = [2, 1].map((node) => ({ ...TIMER, node }));
    expect(answersOf(program, START, COPY, ...events, { type: 'state', node: 2 })).toMatchObject([
      { effects: [] },
      {},
      sent,
      sent,
      { state: { step: { $function: 'step', count: 1 }, bound: { $function: '__act' } } },
    ]);
  },
);

test.skipIf(!hasPython)('a copy fails with the name of the field that cannot be copied', () => {
  const program = `
from netsplit import Node, run

class Odd(Node):
    def on_start(self):
        self.fine, self.ids = [], (number for number in [1])

run({"node": Odd})
`;
  const lines = [START, COPY, { ...TIMER, node: 2 }, { type: 'state', node: 2 }];
  expect(answersOf(program, ...lines)).toMatchObject([
    { effects: [] },
    {},
    { error: { message: expect.stringMatching(/cannot copy self\.ids.*generator/) as unknown } },
    { state: { fine: [] } },
  ]);
});

test.skipIf(!hasPython)(
  'a Replica gets each entry once and in order, and asks for those that it missed',
  () => {
    const program = `
from netsplit import Replica, run

class Server(Replica):
    def on_entry(self, entry):
        self.note(entry)

    def on_message_from(self, sender, message):
        self.append(message)

run({"node": Server})
`;
    const from = (sender: string, message: unknown) => ({
      type: 'message',
      node: 1,
      nowMs: 0,
      from: sender,
      message,
    });
    const log = (after: number, ...entries: string[]) =>
      from('l1', { kind: 'log', after, entries });
    const toLog = (message: object) => ({ do: 'send', to: 'l1', message });
    expect(
      answersOf(program, START, from('c1', 'a'), log(0, 'a'), log(2, 'c'), log(0, 'a', 'b')),
    ).toEqual(
      [
        [{ do: 'timer', name: 'tick', delayMs: 50 }, toLog({ kind: 'read-log', after: 0 })],
        [toLog({ kind: 'append-to-log', entry: 'a' })],
        [{ do: 'note', text: 'a' }],
        [toLog({ kind: 'read-log', after: 1 })],
        [{ do: 'note', text: 'b' }],
      ].map((effects) => ({ effects })),
    );
  },
);

test.skipIf(!hasPython).each([
  [
    'def on_timer(self, name): self.set_timer(("a", 1), 5)',
    /timer must be a string, not \('a', 1\)/,
  ],
  ['def on_timer(self, name): self.cancel_timer(1)', /timer must be a string, not 1/],
  ['def on_timer(self, name): self.send(None, 1)', /receiver must be a string, not None/],
  ['def on_timer(self, name): self.write(1, 1)', /key on the disk must be a string/],
  [
    'def onTimer(self, name): pass',
    /Odd spells a handler as TypeScript does: rename it to on_timer/,
  ],
  ['async def on_timer(self, name): pass', /on_timer must not use async or yield/],
  ['def on_timer(self, name): yield', /on_timer must not use async or yield/],
])('the library names the slip in `%s`', (method, said) => {
  const program = `from netsplit import *\nclass Odd(Node):\n    ${method}\nrun({"node": Odd})`;
  expect(answersOf(program, START, { ...TIMER, node: 1 })[1]).toMatchObject({
    error: { message: expect.stringMatching(said) as unknown },
  });
});

test.skipIf(!hasPython)('a helper may be named like a handler of TypeScript', () => {
  const program = `
from netsplit import Node, run

class Fine(Node):
    def __init__(self):
        self.onStart()

    def on_timer(self, name):
        super().on_timer(name)

    onStart = onTimer = onRequest = lambda self: None

run({"node": Fine})
`;
  expect(answersOf(program, START, { ...TIMER, node: 1 })).toEqual([
    { effects: [] },
    { effects: [] },
  ]);
});

test.skipIf(!hasPython)('run asks for a class if it gets an object', () => {
  expect(answersOf('from netsplit import *\nrun({"node": Node()})', START)).toEqual([
    { error: { message: "run() got no class for the role 'node': write Node, not Node()" } },
  ]);
});

test.skipIf(!hasPython)('the state shows an id or peers that a handler has overwritten', () => {
  const program = `
from netsplit import Node, run

class Client(Node):
    def on_request(self, id, request):
        self.id, self.peers = id, ["n2"]

run({"node": Client})
`;
  const request = { type: 'request', node: 1, nowMs: 0, id: 'r1', request: null };
  expect(answersOf(program, START, request, { type: 'state', node: 1 }).at(-1)).toEqual({
    state: { id: 'r1', peers: ['n2'] },
  });
});

/** The answer of a handler that only outputs this. */
const shows = (data: unknown): unknown => ({ effects: [{ do: 'output', kind: 'seen', data }] });

test.skipIf(!hasPython)('each life of a node has its own copy of a list in the class body', () => {
  const program = `
from netsplit import Node, run

class Base(Node):
    log = [[]]
    votes = set()

class Odd(Base):
    KINDS = ["a"]
    votes = None

    def on_start(self):
        self.log[0].append(self.id)

run({"node": Odd})
`;
  const second = { ...START, node: 2, id: 'n2' };
  expect(answersOf(program, START, second, { type: 'state', node: 2 }).at(-1)).toEqual({
    state: { log: [['n2']] },
  });
});

test.skipIf(!hasPython)('an object in the class body keeps its identity', () => {
  const program = `
from netsplit import Node, run

class Phase:
    def __init__(self):
        self.next = []

class Phases:
    IDLE = Phase()

class Odd(Node):
    phase = Phases.IDLE

    def on_start(self):
        self.output("seen", self.phase is Phases.IDLE)

run({"node": Odd})
`;
  expect(answersOf(program, START).at(-1)).toEqual(shows(true));
});

test.skipIf(!hasPython)('in a handler, the module random draws the numbers of the node', () => {
  const program = (draws: string): string => `
import random
from random import randint, random as draw
from netsplit import Node, run

class Odd(Node):
    def on_start(self):
        self.output("seen", [${draws}])

run({"node": Odd})
`;
  const starts = [START, { ...START, node: 2, seed: 2 }];
  const own = 'self.random.uniform(1, 2), self.random.randint(1, 999), self.random.random()';
  expect(answersOf(program('random.uniform(1, 2), randint(1, 999), draw()'), ...starts)).toEqual(
    answersOf(program(own), ...starts),
  );
});

test.skipIf(!hasPython)('in a handler, the module time reads the clock of the node', () => {
  const program = `
import time
from time import monotonic_ns
from netsplit import Node, run

class Odd(Node):
    def on_start(self):
        self.output("seen", [time.time(), monotonic_ns()])

run({"node": Odd})
`;
  expect(answersOf(program, { ...START, nowMs: 1500 })).toEqual([shows([1.5, 1.5e9])]);
});

/** The answers of a node that starts and is copied, to a timer of the copy and to a question for its state. */
function copied(top: string, onStart: string, onTimer: string): readonly unknown[] {
  const program = `
from netsplit import Node, run
${top}
class Odd(Node):
    def on_start(self):
        ${onStart}
    def on_timer(self, name):
        ${onTimer}
run({"node": Odd})`;
  const lines = [START, COPY, { ...TIMER, node: 2 }, { type: 'state', node: 2 }];
  return answersOf(program, ...lines).slice(2);
}

test.skipIf(!hasPython)('a node may use any private name, and its state shows it', () => {
  const names = ['_do', '_effects', '_disk', '_now_ms', '_draws', '_not_copied'];
  const onStart = `${names.map((name) => `self.${name}`).join(' = ')} = 7`;
  expect(copied('', onStart, 'self.output("seen", [self.now(), self.keys()])')).toEqual([
    shows([0, []]),
    { state: Object.fromEntries(names.map((name) => [name, 7])) },
  ]);
});

test.skipIf(!hasPython)('a copy has the same constants, but its own lists', () => {
  const top = `
class Phase: pass
class Phases:
    IDLE = Phase()
NOBODY, LEADER, ALL, EMPTY = object(), "leader", (Phase(),), []`;
  const onStart = 'self.held, self.list = [NOBODY, LEADER, Phases.IDLE, ALL[0]], EMPTY';
  const onTimer = `self.output("seen", [a is b for a, b in zip([*self.held, self.list], [NOBODY, LEADER, Phases.IDLE, ALL[0], EMPTY])])`;
  expect(copied(top, onStart, onTimer)[0]).toEqual(shows([true, true, true, true, false]));
});

test.skipIf(!hasPython)('a node with a lock, a queue or a counter can be copied', () => {
  const onStart =
    'self.lock, self.ids, self.queue = threading.RLock(), itertools.count(5, 2), queue.PriorityQueue(); self.queue.put(next(self.ids))';
  const onTimer = 'with self.lock: self.output("seen", [self.queue.get(), next(self.ids)])';
  expect(copied('import itertools, queue, threading', onStart, onTimer)[0]).toEqual(shows([5, 7]));
});

test.skipIf(!hasPython)('the state shows the data of objects that have no fields', () => {
  const onStart =
    'self.text, self.rest, self.later = io.StringIO("kept"), iter(["next"]), functools.partial(print, "bound")';
  const [, state] = copied('import functools, io', onStart, 'pass');
  expect(JSON.stringify(state)).toMatch(/kept.*next.*bound/);
});

test.skipIf(!hasPython).each([
  ['input("go on?")', /cannot read the keyboard.*breakpoint\(\)/],
  ['sys.exit("bad")', /^SystemExit: bad/],
])('%s fails its handler, at its line', (onTimer, said) => {
  expect(copied('import sys', 'pass', onTimer)[0]).toMatchObject({
    error: {
      message: expect.stringMatching(said) as unknown,
      trace: expect.stringContaining('line 8, in on_timer') as unknown,
    },
  });
});
