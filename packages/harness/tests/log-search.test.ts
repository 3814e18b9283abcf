import {
  type FromLog,
  Node,
  type NodeId,
  Replica,
  type RequestId,
  type ToLog,
} from '@netsplit/simulator/node';
import { expect, test } from 'vitest';
import { logSearch, ReplicatedLog, runTests, subjectOf, type TestResult } from '../src/index.ts';

interface Add {
  readonly kind: 'add';
  readonly id: RequestId;
}

type Message = Add | { readonly kind: 'sum'; readonly id: RequestId; readonly sum: number };

class Log extends ReplicatedLog {
  override groupOf(): string {
    return 'g1';
  }
}

class Client extends Node<Message, null, number> {
  open = '';
  retries = 0;
  override onRequest(id: RequestId): void {
    this.open = id;
    this.onTimer(id);
  }
  override onTimer(id: RequestId): void {
    this.retries += 1;
    this.send('s1', { kind: 'add', id });
    this.setTimer(id, 100);
  }
  override onMessage(_from: NodeId, message: Message): void {
    if (message.kind !== 'sum' || message.id !== this.open) return;
    this.open = '';
    this.cancelTimer(message.id);
    this.respond(message.id, message.sum);
  }
}

/** Adds one for each request. */
class Server extends Replica<Add, Message, null> {
  sum = 0;
  sums = new Map<RequestId, number>();
  ticks = 0;
  override onTick(): void {
    this.ticks += 1;
  }
  override onMessageFrom(_from: NodeId, message: Message): void {
    if (message.kind === 'add') this.append(message);
  }
  override onEntry({ id }: Add): void {
    if (!this.sums.has(id)) this.sums.set(id, ++this.sum);
    this.send('c1', { kind: 'sum', id, sum: this.sums.get(id) ?? 0 });
  }
}

/** The same server without `Replica`, as a program in another language has to write it. */
class OwnReplica extends Node<Message | FromLog | ToLog, null> {
  log = { next: 1 };
  sum = 0;
  sums = new Map<RequestId, number>();
  override onRequest(): void {}
  override onMessage(_from: NodeId, message: Message | FromLog | ToLog): void {
    if (message.kind === 'add') this.send('l1', { kind: 'append-to-log', entry: message });
    if (message.kind !== 'log' || !this.isNext(message)) return;
    const { id } = message.entries[0] as Add;
    if (this.isNew(id)) this.sum += 1;
    if (!this.sums.has(id)) this.sums.set(id, this.sum);
    this.send('c1', { kind: 'sum', id, sum: this.sums.get(id) ?? 0 });
  }
  isNext({ after }: FromLog): boolean {
    if (after + 1 !== this.log.next) return false;
    this.log.next += 1;
    return true;
  }
  isNew(id: RequestId): boolean {
    return !this.sums.has(id);
  }
}

/** Two commands, and a change that the server gets at any step. */
async function search(
  server: new () => Server | OwnReplica,
  {
    states,
    limits = { states: 200 },
    isRemote,
  }: { states?: number; limits?: { states: number; steps?: number }; isRemote?: boolean } = {},
): Promise<TestResult | undefined> {
  const command = { node: 'c1', request: null };
  const exhaustive = logSearch({
    id: 'A1',
    title: 'each request adds one',
    reading: { work: 'schneider-1990', section: '1' },
    guide: 'Keep the answers.',
    violates: 'a request takes effect once',
    scene: {
      nodes: { l1: 'log', c1: 'client', s1: 'server' },
      log: 'l1',
      changes: [{ node: 's1', request: null }],
      hasUnansweredChanges: true,
      commands: [command, command],
      stages: [{ changes: 0, answers: 0, ...limits }],
      wrong: (answers) => {
        const wrong = answers.find(({ response }, at) => response !== at + 1);
        return wrong && `${wrong.id} got ${String(wrong.response)}`;
      },
    },
  });
  const subject = { ...subjectOf({ log: Log, client: Client, server }), isRemote };
  return (await runTests({ tests: [exhaustive], subject, states }))[0];
}

test('tries all runs of right code, although entries repeat and timers count', async () => {
  expect(await search(Server)).toMatchObject({ status: 'passed', explored: { complete: true } });
});

test('tries all runs of a server that counts its entries in a field of its own', async () => {
  expect(await search(OwnReplica)).toMatchObject({
    status: 'passed',
    explored: { complete: true },
  });
});

test('takes no other number for the count of entries, although each entry adds one to it', async () => {
  class AddsForEachEntry extends OwnReplica {
    override isNew(): boolean {
      return true;
    }
  }
  class CountsNoEntries extends AddsForEachEntry {
    override isNext(): boolean {
      return true;
    }
  }
  for (const server of [AddsForEachEntry, CountsNoEntries])
    expect((await search(server))?.failure?.violation.sentence).toMatch(/^r2 got 3/);
});

test('says up to which length it has tried all runs', async () => {
  expect((await search(Server, { states: 3 }))?.explored).toMatchObject({
    complete: false,
    steps: 2,
  });
});

test('finds a wrong answer in the last of the steps that it claims, at its limit of states', async () => {
  class AddsTwo extends Server {
    override sum = 1;
  }
  const limits = { states: 2 };
  expect((await search(Server, { limits }))?.explored).toMatchObject({ steps: 1 });
  expect((await search(AddsTwo, { limits }))?.status).toBe('passed');
  expect((await search(AddsTwo, { limits: { states: 3 } }))?.failure?.violation.sentence).toBe(
    'r1 got 2',
  );
});

test('takes more states to reach the steps of a stage, unless a user or another process limits them', async () => {
  const limits = { states: 2, steps: 3 };
  expect((await search(Server, { limits }))?.explored?.steps).toBe(3);
  expect((await search(Server, { limits, states: 2 }))?.explored?.steps).toBe(1);
  expect((await search(Server, { limits, isRemote: true }))?.explored?.steps).toBe(1);
});

test('finds a check that is made only before the append, and names the repeated entry', async () => {
  class ChecksOnArrival extends Server {
    override onMessageFrom(from: NodeId, message: Message): void {
      if (!this.sums.has(message.id)) super.onMessageFrom(from, message);
    }
    override onEntry(entry: Add): void {
      this.sums.delete(entry.id);
      super.onEntry(entry);
    }
  }
  const failure = (await search(ChecksOnArrival))?.failure;
  expect(failure?.violation.sentence).toBe(
    'r1 got 2. An entry that came out of the log again changed s1 at #9',
  );
  expect(failure?.text).toMatch(/#9 .* s1 got log\(after 1.* sum 1 → 2/);
});

test('finds a mistake that a timer makes when it has counted to eight', async () => {
  class Forgets extends Server {
    override onTick(): void {
      super.onTick();
      if (this.ticks === 8) this.sums.clear();
    }
  }
  expect((await search(Forgets))?.failure?.violation.sentence).toMatch(/^r1 got 2/);
});

test('reports the ids that the requests have in the run', async () => {
  class ForgetsWithAChange extends Server {
    override onRequest(): void {
      if (this.sum === 2) this.sums.clear();
    }
  }
  const failure = (await search(ForgetsWithAChange))?.failure;
  expect(failure?.violation.sentence).toMatch(/^r2 got 3/);
  expect(failure?.text).toContain('answered r2: 3');
});

test('reports no run that needs a timer to forget its count', async () => {
  class AnswersOnTicks extends Server {
    override onEntry({ id }: Add): void {
      if (!this.sums.has(id)) this.sums.set(id, ++this.sum);
    }
    override onTick(): void {
      super.onTick();
      this.send('s1', { kind: 'sum', id: '', sum: 0 });
    }
    override onStart(): void {
      this.setTimer('tick', 50);
    }
    // A real server has always ticked before it gets its own message.
    override onMessageFrom(from: NodeId, message: Message): void {
      if (from !== 's1') return super.onMessageFrom(from, message);
      for (const [id, sum] of this.sums)
        this.send('c1', { kind: 'sum', id, sum: this.ticks === 0 ? -1 : sum });
    }
  }
  expect(await search(AnswersOnTicks)).toMatchObject({
    status: 'passed',
    explored: { complete: false },
  });
});

test('reports a handler that throws', async () => {
  class Throws extends Server {
    override onEntry(entry: Add): void {
      if (this.sums.has(entry.id)) throw new Error('a second time');
      super.onEntry(entry);
    }
  }
  expect((await search(Throws))?.failure?.text).toContain('a second time');
});

test('fails code that answers in no run', async () => {
  class Silent extends Server {
    override onEntry(): void {}
  }
  expect((await search(Silent))?.failure?.violation.sentence).toContain('happened in no run');
});

test('ends although each entry causes another, or each message a new one', async () => {
  class AppendsForEver extends Server {
    override onEntry(entry: Add): void {
      super.onEntry(entry);
      this.append(entry);
    }
  }
  class SendsForEver extends Server {
    override onMessageFrom(from: NodeId, message: Message): void {
      super.onMessageFrom(from, message);
      this.send('s1', { kind: 'sum', id: '', sum: 'sum' in message ? message.sum + 1 : 0 });
    }
  }
  expect((await search(AppendsForEver))?.status).toBe('passed');
  expect((await search(SendsForEver))?.explored).toMatchObject({ complete: false });
});

test.each([
  [{ Kind: 'append-to-log', Entry: 1 }, "'Kind' has to be spelled 'kind'"],
  [{ kind: 'append-to-log', Entry: 1 }, "without the field 'entry'"],
  [{ kind: 'read-log', After: 0 }, "without the field 'after'"],
])('the log names the slip in %j', (message, words) => {
  const log = Object.create(Log.prototype) as Log;
  expect(() => log.onMessage('s1', message as never)).toThrow(words);
});
