import { clearLine, createInterface, cursorTo, type Interface } from 'node:readline';
import { commandList, followCommand, processList, type RealCluster } from '@netsplit/runtime';
import { troubleOf } from '../../errors.ts';
import type { Terminal } from '../../terminal/terminal.ts';
import { wrap } from '../../terminal/wrap.ts';

const REFRESH_MS = 100;
/** Without a prompt, each new status takes a line. */
const STATUS_LINE_MS = 1000;

/** A run goes on after its time while a node is silent: otherwise an endless loop in its last seconds would pass. */
const MOST_OVERTIME_MS = 7000;

/** Shows a running cluster. In a terminal, the status is the prompt for commands. */
export class LiveView {
  readonly #terminal: Terminal;
  #input: Interface | undefined;
  #printed = { status: '', atMs: 0 };

  constructor(terminal: Terminal) {
    this.#terminal = terminal;
  }

  /** Prints a line above the prompt. With `--json` it goes to stderr. */
  say(line: string): void {
    if (this.#terminal.json) return this.#terminal.aside(line);
    if (this.#input !== undefined) clearPrompt();
    this.#terminal.say(line);
    this.#input?.prompt(true);
  }

  /** Resolves when the run has ended. It ends the run after `forMs`, or when the output has no reader. */
  async follow(cluster: RealCluster, url: string, forMs = Infinity): Promise<void> {
    const { columns, interactive } = this.#terminal;
    this.say(wrap(`Running: ${processList(cluster)}`, columns, ''));
    if (cluster.store !== undefined) {
      this.say(`  curl -X PUT -d blue ${url}/keys/sky\n  curl ${url}/keys/sky`);
    }
    this.say(`  curl -d status ${url}/commands`);
    this.say(wrap(`Commands: ${commandList(cluster)}. Ctrl-C stops, too.`, columns, ''));
    if (interactive) this.#readCommands(cluster);
    const endMs = cluster.nowMs + forMs;
    let hasCalledRoll = false;
    const refresh = setInterval(() => {
      const isTimeUp = cluster.nowMs >= endMs;
      if (isTimeUp && !hasCalledRoll) cluster.callRoll();
      hasCalledRoll = isTimeUp;
      const isWaiting = cluster.hasNodeInDoubt && cluster.nowMs < endMs + MOST_OVERTIME_MS;
      if (isTimeUp && !isWaiting) void cluster.stop('the time is up');
      else if (this.#terminal.closed) void cluster.stop();
      else this.#showStatus(cluster);
    }, REFRESH_MS);
    try {
      await cluster.outcome;
    } finally {
      clearInterval(refresh);
      this.#input?.close();
    }
  }

  #readCommands(cluster: RealCluster): void {
    this.#input = createInterface({ input: process.stdin, output: process.stdout });
    this.#input.on('line', (line) => {
      this.#input?.prompt();
      if (line.trim() === '') return;
      followCommand(cluster, line).then(
        (answer) => this.say(answer),
        (error: unknown) => {
          const { message, hint = '' } = troubleOf(error);
          this.say(`${message} ${hint}`);
        },
      );
    });
    // Ctrl-C and Ctrl-D close the input.
    this.#input.on('close', () => {
      this.#input = undefined;
      clearPrompt();
      void cluster.stop();
    });
  }

  #showStatus({ status, nowMs, say }: RealCluster): void {
    if (status === this.#printed.status) return;
    if (this.#input !== undefined) {
      const text = status.replaceAll(/\p{Cc}/gu, ' ').slice(0, this.#terminal.columns - 22);
      this.#input.setPrompt(`${this.#terminal.colours.cyan(text)} > `);
      this.#input.prompt(true);
    } else if (nowMs >= this.#printed.atMs + STATUS_LINE_MS) say(status);
    else return;
    this.#printed = { status, atMs: nowMs };
  }
}

function clearPrompt(): void {
  cursorTo(process.stdout, 0);
  clearLine(process.stdout, 0);
}
