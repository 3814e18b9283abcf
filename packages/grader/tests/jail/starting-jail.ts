// A stand-in for a grader. Its jail stays in the middle of its start, because bubblewrap waits for descriptor 3.
import { spawn } from 'node:child_process';
import { jailCommand } from '../../src/jail/confinement.ts';
import { JAIL_LIMITS } from '../../src/jail/limits.ts';

const { command, args } = jailCommand(JAIL_LIMITS, '--block-fd 3 --info-fd 4 /absent'.split(' '));
const jail = spawn(command, args, { stdio: ['ignore', 'ignore', 'inherit', 3, 1] });
process.stdin.on('data', () => jail.kill('SIGTERM'));
