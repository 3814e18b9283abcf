// `npm run bench:growth`: what an event costs while a node's state or a cluster grows. Each row runs in a process of its own.
//
//   npm run bench:growth              the tables
//   npm run bench:growth -- --json    the same as one JSON document

import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import {
  hostNode,
  Node,
  Simulation,
  TraceWriter,
  type NodeClass,
  type TraceSink,
} from '@netsplit/simulator';
import { table } from './table.ts';
import { nodeNames, SEED } from './workload.ts';
import { IS_SMOKE, sized } from './size.ts';

const KEYS = sized([100, 1000, 10_000], [10]);
const MEMBERS = sized([100, 1000, 10_000], [10]);
const EVENTS = sized(5000, 100);
const MOST_US = 2e6;

interface Write {
  readonly key: number;
  readonly value: number;
}

/** A store of so many keys. Each message changes one of them, and goes back to the sender with the next. */
const STORES = {
  'Map of numbers': (keys: number) =>
    class extends Store {
      readonly values = new Map(Array.from({ length: keys }, (_, at) => [`key ${at}`, at]));
      readonly keys = keys;
      change({ key, value }: Write): void {
        this.values.set(`key ${key}`, value);
      }
    },
  'Map of records': (keys: number) =>
    class extends Store {
      readonly values = new Map(
        Array.from({ length: keys }, (_, at) => [`key ${at}`, { value: at, version: 0 }]),
      );
      readonly keys = keys;
      change({ key, value }: Write): void {
        const version = (this.values.get(`key ${key}`)?.version ?? 0) + 1;
        this.values.set(`key ${key}`, { value, version });
      }
    },
  'object of numbers': (keys: number) =>
    class extends Store {
      readonly values: Record<string, number> = Object.fromEntries(
        Array.from({ length: keys }, (_, at) => [`key ${at}`, at]),
      );
      readonly keys = keys;
      change({ key, value }: Write): void {
        this.values[`key ${key}`] = value;
      }
    },
  'list of records': (keys: number) =>
    class extends Store {
      readonly values = Array.from({ length: keys }, (_, at) => ({ term: 1, command: at }));
      readonly keys = keys;
      change({ key, value }: Write): void {
        this.values[key] = { term: 1, command: value };
      }
    },
} satisfies Record<string, (keys: number) => NodeClass>;

abstract class Store extends Node<Write> {
  abstract readonly keys: number;
  abstract change(write: Write): void;

  override onStart(): void {
    if (this.id === 'n1') this.send('n2', { key: 0, value: -1 });
  }

  override onMessage(from: string, write: Write): void {
    this.change(write);
    this.send(from, { key: (write.key + 7) % this.keys, value: write.value - 1 });
  }
}

/** Reads its peers with every message, as a node does that draws one of them. */
class Reader extends Node<number> {
  override onStart(): void {
    this.pass(8);
  }

  override onMessage(_from: string, hops: number): void {
    if (hops > 0) this.pass(hops - 1);
  }

  private pass(hops: number): void {
    this.send(this.random.pick(this.peers), hops);
  }
}

interface Row {
  readonly what: string;
  readonly size: number;
  readonly unit: string;
  readonly value: number;
}

function recorded(kind: keyof typeof STORES, keys: number, isRecorded: boolean): number {
  const discard: TraceSink = { write: () => undefined };
  const storeClass: NodeClass = STORES[kind](keys);
  const simulation = new Simulation({
    seed: SEED,
    nodes: nodeNames(2).map((id) => ({ id, create: (context) => hostNode(storeClass, context) })),
    ...(isRecorded ? { record: new TraceWriter(discard) } : {}),
  });
  for (let event = 0; event < 100; event++) simulation.step();
  const begun = process.cpuUsage();
  let events = 0;
  while (events < EVENTS && microseconds(begun) < MOST_US) {
    for (let event = 0; event < 50; event++) simulation.step();
    events += 50;
  }
  return microseconds(begun) / events;
}

function reading(members: number): { readonly us: number; readonly megabytes: number } {
  const before = heap();
  const begun = process.cpuUsage();
  const simulation = new Simulation({
    seed: SEED,
    nodes: nodeNames(members).map((id) => ({
      id,
      create: (context) => hostNode(Reader, context),
    })),
  });
  simulation.run();
  const us = microseconds(begun) / simulation.eventCount;
  const megabytes = (heap() - before) / 1e6;
  simulation.close();
  return { us, megabytes };
}

function microseconds(since: NodeJS.CpuUsage): number {
  const { user, system } = process.cpuUsage(since);
  return user + system;
}

function heap(): number {
  globalThis.gc?.();
  return process.memoryUsage().heapUsed;
}

const { values: options } = parseArgs({
  options: { row: { type: 'string' }, json: { type: 'boolean', default: false } },
});

if (options.row !== undefined) {
  const [what = '', size = ''] = options.row.split('/');
  console.log(JSON.stringify(measure(what, Number(size))));
} else {
  const rows = [
    ...Object.keys(STORES).flatMap((kind) => KEYS.map((keys) => apart(kind, keys))),
    ...MEMBERS.map((members) => apart('peers', members)),
  ].flat();
  if (options.json) console.log(JSON.stringify(rows, null, 2));
  else {
    console.log(
      table(
        ['what', 'size', 'is', 'unit'],
        rows.map(({ what, size, value, unit }) => [
          what,
          size.toLocaleString('en'),
          value.toFixed(1),
          unit,
        ]),
      ),
    );
  }
}

function apart(what: string, size: number): Row[] {
  if (IS_SMOKE) return measure(what, size);
  const flags = ['--expose-gc', '--max-old-space-size=4000'];
  const said = execFileSync(
    process.execPath,
    [...flags, fileURLToPath(import.meta.url), '--row', `${what}/${size}`],
    { encoding: 'utf8' },
  );
  return JSON.parse(said) as Row[];
}

function measure(what: string, size: number): Row[] {
  if (what === 'peers') {
    const { us, megabytes } = reading(size);
    return [
      { what: 'nodes that read their peers', size, value: us, unit: 'µs an event' },
      { what: 'the same', size, value: megabytes, unit: 'MB' },
    ];
  }
  const kind = what as keyof typeof STORES;
  return [
    { what, size, value: recorded(kind, size, false), unit: 'µs an event' },
    { what: `${what}, recorded`, size, value: recorded(kind, size, true), unit: 'µs an event' },
  ];
}
