// How many events a second nodes of a program in another language run at, beside plain handlers that do the same.
//   npm run bench:languages
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { defineContract, type Subject, subjectOf } from '@netsplit/harness';
import { openProgram, writeStarter } from '@netsplit/languages';
import { LANGUAGE_NAMES, LANGUAGES } from '@netsplit/languages/language';
import { Node } from '@netsplit/simulator';
import { sized } from './size.ts';

const ROUNDS = 5;
const NODES = { n1: 'plain', n2: 'plain' };

/** Two nodes send a number to and fro. */
class Plain extends Node<number> {
  count = 0;
  override onStart(): void {
    if (this.id === 'n1') this.send('n2', 0);
  }
  override onMessage(from: string, value: number): void {
    this.count = value;
    this.send(from, value + 1);
  }
}

const PYTHON = `
from netsplit import Node, run

class Plain(Node):
    count = 0

    def on_start(self):
        if self.id == "n1":
            self.send("n2", 0)

    def on_message(self, sender, value):
        self.count = value
        self.send(sender, value + 1)

run({"plain": Plain})
`;

const GO = `package main

import "lab/netsplit"

type Plain struct {
	netsplit.Node
	count int
}

func (n *Plain) OnStart() {
	if n.ID == "n1" {
		n.Send("n2", 0)
	}
}

func (n *Plain) OnMessage(from string, value netsplit.Value) {
	n.count = netsplit.As[int](value)
	n.Send(from, n.count+1)
}

func main() { netsplit.Run(netsplit.Roles{"plain": &Plain{}}, nil) }
`;

const RUST = `#[macro_use]
mod netsplit;
use netsplit::{Handlers, Node, Value};

data! { #[derive(Default)] struct Plain { count: i64 } }

impl Handlers for Plain {
    fn on_start(&mut self, node: &mut Node) {
        if node.id == "n1" {
            node.send("n2", &0);
        }
    }

    fn on_message(&mut self, node: &mut Node, from: &str, value: Value) {
        self.count = value.to();
        node.send(from, &(self.count + 1));
    }
}

fn main() { netsplit::run(&[netsplit::role::<Plain>("plain")], &[]) }
`;

/** As many clusters as the grader advances together. */
const BATCH = 16;

/** The median over the rounds. The program works while this process waits, so only real time counts both. */
async function microsecondsPerEvent(
  subject: Subject,
  count: number,
  virtualMs: number,
): Promise<number> {
  const costs: number[] = [];
  for (let round = 0; round < ROUNDS; round++) {
    const clusters = Array.from({ length: count }, () =>
      subject.cluster({ nodes: NODES, maxEvents: 100_000_000 }),
    );
    const begun = performance.now();
    await Promise.all(clusters.map((cluster) => cluster.runFor(virtualMs / count)));
    const events = clusters.reduce((sum, { eventCount }) => sum + eventCount, 0);
    costs.push((1000 * (performance.now() - begun)) / events);
  }
  return costs.sort((one, other) => one - other)[ROUNDS >> 1] ?? NaN;
}

const plain = await microsecondsPerEvent(subjectOf({ plain: Plain }), 1, sized(1_000_000, 1000));
const rowOf = (cost: number): object => ({
  'events a second': Math.round(1e6 / cost),
  'µs an event': Number(cost.toFixed(1)),
  'times plain': Math.round(cost / plain),
});
const rows: Record<string, object> = { 'plain handlers': rowOf(plain) };
const contract = defineContract({ lab: 'bench', roles: { plain: 'Plain' } });

async function measure(title: string, command: string, cwd: string): Promise<void> {
  for (const count of [1, BATCH]) {
    const program = openProgram({
      command,
      cwd,
      contract,
      isTogether: count > 1,
      isOneProcess: true,
    });
    rows[count > 1 ? `${title}, batches of ${count}` : title] = rowOf(
      await microsecondsPerEvent(program, count, sized(50_000, 1000)),
    );
    program.close();
  }
}

for (const language of LANGUAGE_NAMES) {
  const { main, title } = LANGUAGES[language];
  const cwd = mkdtempSync(join(tmpdir(), 'netsplit-bench-'));
  try {
    await writeStarter(language, join(import.meta.dirname, '../../labs/first-contact'), cwd);
    writeFileSync(join(cwd, main), { python: PYTHON, go: GO, rust: RUST }[language]);
    await measure(title, '.', cwd);
    if (language === 'rust') {
      execFileSync(LANGUAGES.rust.tool, ['--edition=2021', '-O', main], { cwd });
      await measure('Rust -O', './node', cwd);
    }
  } finally {
    rmSync(cwd, { recursive: true });
  }
}
console.table(rows);
