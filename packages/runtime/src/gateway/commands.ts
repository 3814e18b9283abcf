import type { RealStore } from '@netsplit/harness';
import { type Fault, isolate } from '@netsplit/simulator';
import type { RealCluster } from '../real-cluster.ts';
import { RunRefused } from '../run-refused.ts';

export const NO_ANSWER = 'No answer from the cluster. A write may still take effect.';

interface Command {
  /** The name, and a placeholder for each word. */
  readonly usage: string;
  run(first: string, second: string): string | Promise<string>;
}

/** Follows a typed line such as `kill s1`, and returns the answer. @throws {RunRefused} */
export async function followCommand(cluster: RealCluster, line: string): Promise<string> {
  const [typed = '', ...rest] = line.trim().split(/\s+/);
  const name = typed.toLowerCase();
  const list = `Commands: ${commandList(cluster)}.`;
  const command = commandsOf(cluster).find(
    ({ usage }) => usage.toLowerCase().split(' ')[0] === name,
  );
  if (command === undefined) {
    if (name === 'help') return list;
    throw new RunRefused(`There is no command "${typed}".`, list);
  }
  // A value is the rest of the line, with its spaces.
  const hasValue = command.usage.endsWith('<value>') && rest.length > 1;
  const words = hasValue ? [rest[0], line.trim().replace(/^\S+\s+\S+\s+/, '')] : rest;
  const hint = `Type: ${command.usage}`;
  if (words.length !== command.usage.split(' ').length - 1) {
    throw new RunRefused(`${name} has the wrong number of words.`, hint);
  }
  try {
    return await command.run(words[0] ?? '', words[1] ?? '');
  } catch (error) {
    throw error instanceof RangeError ? new RunRefused(error.message, hint) : error;
  }
}

export function commandList(cluster: RealCluster): string {
  return commandsOf(cluster)
    .map(({ usage }) => usage)
    .join(', ');
}

/** The nodes with their process ids: `s1 (pid 4711), s2 (down)`. */
export function processList(cluster: RealCluster): string {
  return cluster.nodes
    .map((node) => {
      const process = cluster.isUp(node) ? `pid ${cluster.pidOf(node)}` : 'down';
      return `${node} (${process}${cluster.isPaused(node) ? ', paused' : ''})`;
    })
    .join(', ');
}

/** Code that passes a lab's tests may keep keys in plain objects, where `__proto__` would break it. @throws {RunRefused} */
export function checkedKey(key: string): string {
  if (!(key in Object.prototype)) return key;
  throw new RunRefused(
    `The key ${key} is reserved: every JavaScript object has it.`,
    'Choose another.',
  );
}

function commandsOf(cluster: RealCluster): readonly Command[] {
  const now = { atMs: 0 };
  const inject = (fault: Fault): string => {
    cluster.inject([fault]);
    return 'ok';
  };
  const cut = (from: string, to: string): string => {
    if (from === to) throw new RangeError('A link has two different nodes.');
    return inject({ kind: 'cut', links: [[from, to]], ...now });
  };
  const restart = (node: string): string => {
    const hasNoDisk = cluster.lab.withoutRestart?.some((role) =>
      cluster.nodesOf(role).includes(node),
    );
    // Nothing would happen, and a student would take that for a restart that lost nothing.
    if (cluster.isUp(node) && hasNoDisk !== true)
      throw new RunRefused(`${node} is running.`, `First type: kill ${node}`);
    return inject({ kind: 'restart', node, ...now });
  };
  const stop = (): string => {
    void cluster.stop();
    return 'ok';
  };
  return [
    ...(cluster.store === undefined ? [] : storeCommands(cluster.store)),
    ...Object.entries(cluster.lab.commands ?? {}).map(([name, run]) => ({
      usage: `${name} <name>`,
      run: (word: string) => run(cluster, word),
    })),
    { usage: 'kill <node>', run: (node) => inject({ kind: 'crash', node, ...now }) },
    { usage: 'restart <node>', run: restart },
    ...(['pause', 'resume'] as const).map((kind) => ({
      usage: `${kind} <node>`,
      run: (node: string) => inject({ kind, node, ...now }),
    })),
    { usage: 'isolate <node>', run: (node) => inject(isolate(cluster.nodes, node, now)) },
    { usage: 'cut <from> <to>', run: cut },
    { usage: 'heal', run: () => inject({ kind: 'heal', ...now }) },
    { usage: 'status', run: () => `${cluster.status}\n${processList(cluster)}` },
    { usage: 'stop', run: stop },
  ];
}

function storeCommands(store: RealStore): readonly Command[] {
  return [
    {
      usage: 'put <key> <value>',
      run: async (key, value) => ((await store.put(checkedKey(key), value)) ? 'ok' : NO_ANSWER),
    },
    { usage: 'get <key>', run: async (key) => (await store.get(checkedKey(key))) ?? NO_ANSWER },
  ];
}
