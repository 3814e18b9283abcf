// Finds a client or a server that breaks a rule of sessions (part F).

import type { NodeId } from '@netsplit/simulator';
import type { Session } from '../../given.ts';
import { Chronicle } from '../chronicle.ts';
import { told } from '../commands.ts';
import type { RaftCluster } from '../raft-cluster.ts';
import { gotIn, type Sent, sentIn, type Step } from './steps.ts';
import type { StepCheck, WrongStep } from './steps.ts';

export type Question = Sent<'ClientCommand' | 'ClientRead'>;

export function questionsIn(step: Pick<Step, 'acts'>): Question[] {
  return [...sentIn(step, 'ClientCommand'), ...sentIn(step, 'ClientRead')].sort(
    (one, other) => one.event - other.event,
  );
}

export function nameOf({ client, sequence }: Session): string {
  return `client ${client} with sequence number ${sequence}`;
}

export function textOf({ message }: Pick<Question, 'message'>): string {
  return message.kind === 'ClientRead' ? `a read of ${message.key}` : told(message.command);
}

export function sessionSteps(): StepCheck {
  /** The first command of each session and number. */
  const firsts = new Map<string, Question>();
  /** The question that each client waits for. */
  const open = new Map<NodeId, Question>();
  return (step) => {
    const { node } = step;
    const [reply] = gotIn(step, 'ClientReply');
    const waiting = open.get(node);
    if (reply !== undefined && waiting !== undefined) {
      const [got, wanted] = [nameOf(reply.message.session), nameOf(waiting.message.session)];
      if (got === wanted) open.delete(node);
      else if (step.acts.some(({ kind }) => kind === 'responded')) {
        return {
          sentence: `${node} waited as ${wanted} (#${waiting.event}), and responded with a ClientReply for ${got}`,
          at: reply,
          advice:
            'A ClientReply repeats the session of its request, and may be late or come twice. The client takes it only if both name and sequence number are those that it waits for.',
        };
      }
    }
    if (step.acts.some(({ kind }) => kind === 'crashed')) open.delete(node);
    for (const at of questionsIn(step)) {
      const name = nameOf(at.message.session);
      const before = open.get(node) ?? at;
      const isRetry = nameOf(before.message.session) === name;
      // A read has no effect, so a client may give it up and ask anew.
      if (!isRetry && before.message.kind === 'ClientCommand') return tooEarly(before, at);
      open.set(node, isRetry ? before : at);
      if (at.message.kind === 'ClientRead') continue;
      const first = firsts.get(name) ?? at;
      if (first.node !== node || textOf(first) !== textOf(at)) return reused(first, at);
      firsts.set(name, first);
    }
    return undefined;
  };
}

/** A server whose reply to a write has another result than applying it gave, or comes before that. */
export function replySteps(cluster: RaftCluster): StepCheck {
  const firsts = new Map<string, Sent<'ClientCommand'>>();
  return (step) => {
    for (const act of sentIn(step, 'ClientCommand')) {
      const name = nameOf(act.message.session);
      if (!firsts.has(name)) firsts.set(name, act);
    }
    for (const at of sentIn(step, 'ClientReply')) {
      const { session, result } = at.message;
      const asked = firsts.get(nameOf(session));
      // A server may serve a get without the log, as in part F2.
      if (asked === undefined || asked.message.command.kind === 'get') continue;
      const text = textOf(asked);
      const applied = Chronicle.of(cluster).applications.filter(
        ({ event, data }) =>
          event > asked.event && event <= at.event && told(data.command) === text,
      );
      // A client that has gone on takes no reply to an earlier command.
      const isOver = firsts.has(nameOf({ ...session, sequence: session.sequence + 1 }));
      if (isOver || applied.some(({ data }) => data.result === result)) continue;
      const [first] = applied;
      return {
        sentence: `${at.node} replied '${result}' to ${text} (#${asked.event}), which ${first ? `gave '${first.data.result}' (#${first.event})` : 'no server had applied'}`,
        at,
        advice: first
          ? 'A ClientReply has the result that the command gave when it was applied. Keep that result in the session of its client, and answer a retry with it.'
          : 'Send ClientReply when the command is committed and applied. Answer earlier only a retry: a command whose own client has that sequence number in its session.',
      };
    }
    return undefined;
  };
}

function tooEarly(before: Question, at: Question): WrongStep {
  return {
    sentence: `${at.node} sent ${textOf(at)} as ${nameOf(at.message.session)}. It had no reply yet to ${textOf(before)}, which it had sent as ${nameOf(before.message.session)} (#${before.event})`,
    at,
    advice:
      'A client has one request under way: it queues later ones until the ClientReply has come. A retry has the same name and sequence number as the first try.',
  };
}

function reused(first: Question, at: Question): WrongStep {
  return {
    sentence: `${at.node} sent ${textOf(at)} as ${nameOf(at.message.session)}, as ${first.node} had sent ${textOf(first)} (#${first.event}), so servers take it for a retry`,
    at,
    advice:
      first.node === at.node
        ? 'Give each command the next sequence number. The numbers begin again after a restart, so draw a new name for the session in onStart.'
        : 'Each client needs a session name of its own: make it of this.id and a random number.',
  };
}
