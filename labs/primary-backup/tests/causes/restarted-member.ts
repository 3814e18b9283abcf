// Explains a wait in part C after a restart. Such a server may be in every chain, so its name does not show that its place is new.

import type { Act, Violation } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { PrimaryBackup } from '../../contract.ts';
import { MASTER } from '../../given.ts';
import type { Service } from '../service-types.ts';
import type { Finding } from './explained.ts';
import { lineUpsOf, toldLineUp } from './line-up.ts';
import { Traffic } from './traffic.ts';

/** The last start of a server that has crashed before, and is up. */
function restartOf(cluster: Service, server: NodeId): Act<PrimaryBackup> | undefined {
  const [first, ...later] = cluster.acts.filter(
    ({ kind, node }) => kind === 'started' && node === server,
  );
  return first && cluster.isUp(server) ? later.at(-1) : undefined;
}

const NEW_PLACE =
  'A server that has restarted has nothing. Its pings have to show the restart. The master then takes it out, and gives it a new place behind the tail.';

/** Finds a restarted server that has its old place. */
export function keptPlace(cluster: Service, { kind }: Violation): Finding | undefined {
  const chains = lineUpsOf(cluster);
  const latest = chains.at(-1);
  if (kind !== 'stalled' || latest === undefined) return undefined;
  for (const [at, server] of latest.servers.entries()) {
    const restart = restartOf(cluster, server);
    if (restart === undefined) continue;
    const copy = cluster.outputs('joined').findLast(({ node }) => node === server);
    if (copy !== undefined && copy.event > restart.event && latest.act.event < restart.event) {
      return {
        sentence: `${server} restarted at #${restart.event}, and took the state at #${copy.event} for the place of its earlier life`,
        advice: `${NEW_PLACE} Let the chain name the life of each server, so that a server does not take the place of an earlier life for its own.`,
      };
    }
    const ping = new Traffic(cluster)
      .arrivals(server, MASTER)
      .find(({ sentBy }) => sentBy >= restart.event);
    const since = chains.slice(chains.findLastIndex(({ act }) => act.event < restart.event));
    const behind = latest.servers
      .slice(at + 1)
      .find(
        (other) =>
          !restartOf(cluster, other) && since.every(({ servers }) => servers.includes(other)),
      );
    if (ping === undefined || latest.act.event < ping.event || behind === undefined) continue;
    return {
      sentence: `${server} restarted at #${restart.event}, and ${MASTER} has heard it since (#${ping.event}). Yet chain ${latest.number} has it before ${behind}, which never left the chain`,
      advice: `${NEW_PLACE} The servers that stay keep their order.`,
    };
  }
  return undefined;
}

/** Finds the first server of the chain that has not taken the state since its restart, if a command waits for that. */
export function emptyAfterRestart(cluster: Service, violation: Violation): Finding | undefined {
  const latest = lineUpsOf(cluster).at(-1);
  const traffic = new Traffic(cluster);
  if (violation.kind !== 'stalled' || !latest || traffic.isRecent(latest.act)) return undefined;
  if (!violation.sentence.includes('gets the messages of')) return undefined;
  const server = latest.servers.find((one) => lacksTheState(cluster, one));
  const restart = server && restartOf(cluster, server);
  const before = server && latest.servers[latest.servers.indexOf(server) - 1];
  if (!restart || !before || restart.event > latest.act.event) return undefined;
  const wait = `this did not happen within ${violation.withinMs} ms: ${violation.goal}`;
  const empty = `${wait}. ${server} restarted at #${restart.event}, is in ${toldLineUp(latest)}, and has not output 'joined' since`;
  const question = traffic.arrivals(server, before).at(-1);
  const reply = traffic.arrivals(before, server).at(-1);
  if (!traffic.isRecent(traffic.lastSent(server, before))) {
    return {
      sentence: `${empty}. ${traffic.toldSilence(server, before)}`,
      isWhole: true,
      advice: `Check that ${server} knows its new place, and that it asks ${before} for the state again and again until it has it. A request may be lost, or come before ${before} has the state itself.`,
    };
  }
  if (question === undefined || traffic.isRecent(reply)) return undefined;
  return {
    sentence: `${empty}. It still asks ${before} (#${question.event}), and ${traffic.toldSilence(before, server)}`,
    isWhole: true,
    at: question,
    advice: `Follow #${question.event} through the code of ${before}. A server that has the state for its place answers each request for it. A server that stays in the chain keeps its place and its state, also when those before it leave.`,
  };
}

function lacksTheState(cluster: Service, server: NodeId): boolean {
  const restart = restartOf(cluster, server);
  const copy = cluster.outputs('joined').findLast(({ node }) => node === server);
  return restart !== undefined && (copy?.event ?? 0) < restart.event;
}

/** Finds a chain that the master began when it got a ping from before a restart, although it had heard the new life. */
export function latePingCounted(cluster: Service, { kind }: Violation): Finding | undefined {
  if (kind !== 'stalled') return undefined;
  const chains = lineUpsOf(cluster);
  for (const server of cluster.nodesOf('server-in-chain')) {
    const restart = restartOf(cluster, server)?.event ?? 0;
    const copy = cluster
      .outputs('joined')
      .find(({ node, event }) => node === server && event > restart);
    if (copy === undefined) continue;
    const late = new Traffic(cluster)
      .arrivals(server, MASTER, copy.event)
      .find(({ sentBy }) => sentBy < restart);
    const next = late && chains.find(({ act }) => act.event >= late.event);
    if (late === undefined || next?.act.event !== late.event) continue;
    return {
      sentence: `${server} restarted at #${restart}, and took the state for its new place at #${copy.event}. Then a ping from before the restart arrived (#${late.event}), and ${MASTER} began ${toldLineUp(next)} in that event. That cost ${server} its place, so no server was left that could become head`,
      isWhole: true,
      at: next.act,
      advice:
        'A ping of an earlier life shows no further restart. A drawn number does not tell which life is the later one. Let each ping say when its server started, and ignore one with an earlier start than you have heard from that server.',
    };
  }
  return undefined;
}
