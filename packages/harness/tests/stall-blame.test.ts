// A stalled run often has losses and unanswered messages that are not its cause.
import type { Fault } from '@netsplit/simulator';
import { Node, type NodeId, type RequestId } from '@netsplit/simulator/node';
import { expect, test } from 'vitest';
import { type Cluster, labTest, runTests, subjectOf } from '../src/index.ts';

class Silent extends Node<string, string, string> {}

class Echo extends Silent {
  override onMessage(from: NodeId): void {
    this.send(from, 'reply');
  }
}

/** Asks s1 again and again, and ignores all replies. */
class Asker extends Silent {
  open: RequestId[] = [];
  override onRequest(id: RequestId): void {
    this.open.push(id);
    this.onTimer();
  }
  override onTimer(): void {
    this.send('s1', 'ask');
    this.setTimer('again', 20);
  }
}

const lossTo = (to: NodeId): Fault => ({
  kind: 'link',
  atMs: 0,
  from: 'c1',
  to,
  lossProbability: 1,
});

async function conclusionOf(
  client: typeof Silent,
  server: typeof Silent,
  { faults = [] as Fault[], what = 'c1 answers', asked = ['c1'] } = {},
): Promise<string | undefined> {
  const waits = labTest({
    id: 'A1',
    title: 'the work gets done',
    reading: { work: 'waldo-1994', section: '4.3' },
    run: async (subject) => {
      const nodes = { c1: 'client', c2: 'client', s1: 'server', s2: 'server' };
      const cluster: Cluster = subject.cluster({ nodes, faults });
      for (const node of asked) cluster.request(node, 'work', { atMs: 1 });
      await cluster.runUntil(() => false, { withinMs: 300, what });
    },
  });
  const [result] = await runTests({ tests: [waits], subject: subjectOf({ client, server }) });
  return result?.failure?.conclusion;
}

test('a node that drops a request is blamed, and not a loss that did no harm', async () => {
  class Dropper extends Asker {
    override onTimer(): void {
      for (const server of ['s1', 's2']) this.send(server, 'ask');
    }
    override onMessage(): void {
      this.open.pop();
    }
  }
  expect(await conclusionOf(Dropper, Echo, { faults: [lossTo('s2')] })).toMatch(
    /^at #\d+, c1 removed the id of r1 from its field open, and did not answer r1/,
  );
});

test('a node that passes an id on with its message has not dropped it', async () => {
  class Passer extends Asker {
    override onRequest(id: RequestId): void {
      this.open.push(id);
      this.setTimer('flush', 5);
    }
    override onTimer(): void {
      this.send('s1', `ask ${this.open.pop()}`);
    }
  }
  expect(await conclusionOf(Passer, Echo, { faults: [lossTo('s1')] })).toContain('was lost');
});

test('a server that was silent only at first is not blamed', async () => {
  class Late extends Echo {
    override onMessage(from: NodeId): void {
      if (this.now() > 100) super.onMessage(from);
    }
  }
  expect(await conclusionOf(Asker, Late)).toMatch(/^c1 has got reply from s1 .* done nothing/);
});

test('gossip that goes both ways needs no reply, even if news once got one', async () => {
  class Gossiper extends Asker {
    override onStart(): void {
      this.onTimer();
    }
    override onTimer(): void {
      this.send(this.id === 's1' ? 'c1' : 's1', 'gossip');
      this.setTimer('again', 20);
    }
    override onMessage(from: NodeId): void {
      if (this.id === 'c1' && this.now() < 20) this.send(from, 'thanks');
    }
  }
  expect(await conclusionOf(Gossiper, Gossiper)).not.toContain('sent nothing back');
});

test('a node whose messages to a second server are lost has not asked only the first', async () => {
  class Both extends Asker {
    override onTimer(): void {
      this.send('s2', 'ask');
      super.onTimer();
    }
  }
  const faults: Fault[] = [lossTo('s2'), { kind: 'crash', atMs: 0, node: 's1' }];
  expect(await conclusionOf(Both, Echo, { faults })).not.toContain('to no other node');
});

test('a goal that names a request is explained by the node of that request', async () => {
  const options = { what: 'r2 is answered', asked: ['c1', 'c2'] };
  expect(await conclusionOf(Asker, Silent, options)).toContain('from c2');
});

test('a timer that its own handler cancels is not taken for that of another request', async () => {
  class Canceller extends Asker {
    override onTimer(): void {
      super.onTimer();
      this.cancelTimer('again');
    }
  }
  expect(await conclusionOf(Canceller, Echo, { faults: [lossTo('s1')] })).toContain(
    'c1 cancelled its timer in the handler that set it',
  );
});

test.each([
  [1, /c1 has no timer: the last one, again, fired at #\d+$/],
  [Infinity, /c1's timer again has fired 14 times since #\d+, and c1 sent nothing at any of them$/],
])(
  'a stall without a cause tells what became of a timer that is set %d times',
  async (most, said) => {
    class Mute extends Asker {
      turns = 0;
      override onTimer(): void {
        if (this.turns++ < most) this.setTimer('again', 20);
      }
    }
    expect(await conclusionOf(Mute, Echo)).toMatch(said);
  },
);

test('a stall without a request tells the timers of the node that its goal names', async () => {
  class Greeter extends Silent {
    override onStart(): void {
      this.send('s1', 'hello');
    }
  }
  const about = (what: string) => conclusionOf(Greeter, Silent, { what, asked: [] });
  expect(await about('s1 decides')).toMatch(/\. s1 has no timer$/);
  expect(await about('all decide')).toMatch(/\. No node has a timer$/);
});
