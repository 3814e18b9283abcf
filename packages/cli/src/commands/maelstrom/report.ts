import { dirname } from 'node:path';
import type { Result } from '@netsplit/maelstrom';
import { shellWord } from '@netsplit/harness/shell-word';
import type { Terminal } from '../../terminal/terminal.ts';
import { textTable } from '../../terminal/text-table.ts';

export function sayResult(result: Result, traceFile: string, terminal: Terminal): void {
  const { bold, cyan, green, red, yellow } = terminal.colours;
  const colours = { valid: green, invalid: red, unknown: yellow };
  const label = (verdict: Result['verdict']) => colours[verdict](bold(verdict));
  const typed = shellWord(traceFile);
  const stall = `The machine was overloaded: the network fell ${(result.stalledMs / 1000).toFixed(0)} s behind. This distorts latencies and message counts, and can cause timeouts.`;
  const lines = [
    '',
    ...(result.stalledMs < 1000 ? [] : [yellow(stall), '']),
    ...(result.history.length === 0 ? [] : [...figuresOf(result), '']),
    ...(result.verdict === 'valid'
      ? [`${label('valid')}  The checks found no violation in this run.`]
      : []),
    ...result.warnings.map((warning) => `${yellow('warning')}  ${warning}`),
    ...result.findings.flatMap(({ verdict, why, evidence = [], advice }) => [
      `${label(verdict)}  ${why}`,
      ...evidence.map((line) => `  ${line}`),
      ...(advice === undefined ? [] : ['', `Likely cause      ${advice}`]),
    ]),
    '',
    `See it            ${cyan(`npx netsplit view ${typed}`)}`,
    `Logs and history  ${dirname(traceFile)}`,
  ];
  for (const line of lines) terminal.say(line);
}

function figuresOf({
  requests,
  history,
  messageCount,
  faultCount,
  stableLatencyMs: stable,
}: Result): string[] {
  const ms = (value: number | undefined) => (value === undefined ? '-' : `${value.toFixed(1)} ms`);
  return [
    ...textTable([
      ['request', 'ok', 'failed', 'unknown', 'median', 'longest'],
      ...requests.map(({ type, ok, failed, unknown, latencyMs }) => [
        type,
        ...[ok, failed, unknown].map(String),
        ms(latencyMs?.p50),
        ms(latencyMs?.max),
      ]),
    ]),
    '',
    `Faults: ${faultCount}. Messages between nodes: ${messageCount}, or ${(messageCount / history.length).toFixed(2)} per request.`,
    ...(stable === undefined
      ? []
      : [`Stable latency: median ${ms(stable.p50)}, longest ${ms(stable.max)}.`]),
  ];
}
