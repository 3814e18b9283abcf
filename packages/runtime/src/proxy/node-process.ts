import { type ChildProcess, spawn } from 'node:child_process';
import type { Order, Setup, Step } from '../protocol.ts';
import { Connection } from './connection.ts';
import type { NodePort } from './node-port.ts';

export const KILLED = 'killed by SIGKILL';

/** The reason why a process ended. */
export interface Ending {
  readonly why: string;
  /** The node broke a limit or ended by itself. A kill or a disk error is a fault that labs expect. */
  readonly isAbnormal: boolean;
}

/** One life of a node: its process and its connection. If one of them ends, so does the other. */
export class NodeProcess {
  /** Resolves with false if the process ends before it connects. */
  readonly connected: Promise<boolean>;
  /** Resolves when the process is gone, and another may open its disk. */
  readonly ended: Promise<Ending>;
  readonly #child: ChildProcess;
  #connection: Connection | undefined;
  #ending: Ending | undefined;

  constructor(
    program: string,
    setup: Omit<Setup, 'url' | 'token'>,
    port: NodePort,
    onStep: (step: Step) => void,
  ) {
    const child = spawn(process.execPath, [program, setup.id], {
      stdio: ['pipe', 'ignore', 'pipe'],
      // A node needs neither the shared secret nor the loaders of NODE_OPTIONS.
      env: { ...process.env, NETSPLIT_SECRET: undefined, NODE_OPTIONS: undefined },
      // Ctrl-C must reach the command alone, or the run would end with a crash of every node.
      detached: true,
      windowsHide: true,
    });
    this.#child = child;
    let said = '';
    child.on('error', (error) => (said = error.message));
    child.stderr.on('data', (chunk) => (said = `${said}${chunk}`.slice(0, 500)));
    child.stdin.on('error', () => child.kill('SIGKILL'));
    this.ended = new Promise((resolve) => {
      child.on('close', (code, signal) => {
        this.#connection?.end();
        const why = said.trim() || (signal === null ? `exit code ${code}` : `killed by ${signal}`);
        resolve(this.#ending ?? { why, isAbnormal: said !== '' });
      });
    });
    this.connected = new Promise((resolve) => {
      child.on('close', () => resolve(false));
      const token = port.invite(setup.id, (socket) => {
        if (this.#ending !== undefined) return socket.terminate();
        this.#connection = new Connection(socket, setup.limits, {
          report: (report) => (report.kind === 'step' ? onStep(report) : this.kill(report.why)),
          ended: (offence) => {
            if (offence !== undefined) this.#ending ??= { why: offence, isAbnormal: true };
            child.kill('SIGKILL');
          },
        });
        resolve(true);
      });
      child.stdin.write(`${JSON.stringify({ ...setup, url: port.url, token })}\n`);
    });
  }

  get pid(): number | undefined {
    return this.#child.pid;
  }

  get isKilled(): boolean {
    return this.#ending !== undefined || this.#child.killed;
  }

  callRoll(): void {
    this.#connection?.callRoll();
  }

  get isInDoubt(): boolean {
    return this.#connection?.isInDoubt === true;
  }

  send(order: Order): void {
    this.#connection?.send(order);
  }

  /** Sends SIGKILL. Steps that have not arrived yet are lost. */
  kill(why = KILLED): void {
    this.#connection?.endIfSilent();
    this.#ending ??= { why, isAbnormal: false };
    this.#child.kill('SIGKILL');
    this.#connection?.end();
  }
}
