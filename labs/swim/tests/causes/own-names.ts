// Finds the first output in which a member is wrong about its own lives.

import type { Explainer, Finding } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { generationOf, nodeOf } from '../../given.ts';
import type { Group, GroupAct, Report } from '../group.ts';
import { inWords } from '../puppets.ts';

export const wrongOwnName: Explainer<Swim> = (cluster) => {
  const own = cluster.outputs('believes').filter(({ node, data }) => nodeOf(data.member) === node);
  for (const [index, at] of own.entries()) {
    const before = own.slice(0, index).findLast(({ node }) => node === at.node);
    const found = wrongOutput(cluster, at, before);
    if (found !== undefined) return { ...found, at };
  }
  return undefined;
};

function wrongOutput(cluster: Group, at: Report, before?: Report): Finding<Swim> | undefined {
  const { node, event, data } = at;
  const name = before?.data.member ?? node;
  const said = `${node} output ${inWords(data)} at #${event}`;
  if (data.member.split('#').length > 2)
    return {
      sentence: said,
      advice:
        'identity takes the node, not your last name. Call identity(this.id, generation) for each life.',
    };
  const join = cluster.acts.find(
    (act) => act.event === event && act.kind === 'requested' && act.request.kind === 'join',
  );
  if (join !== undefined && data.member !== name && data.state === 'left')
    return {
      sentence: `${said}, when it joined`,
      advice:
        "On 'join', end the departure before you make the update about yourself. The new life is 'alive'.",
    };
  const [heard] = cluster.delivered((act) => act.event === event);
  const news = heard?.message.updates.filter(({ member }) => nodeOf(member) === node) ?? [];
  const [old] = news;
  if (old === undefined || news.some(({ member }) => generationOf(member) >= generationOf(name)))
    return undefined;
  return {
    sentence: `${node} had become ${name}. It heard ${inWords(old)} of an earlier life, and output ${inWords(data)} (#${event})`,
    advice:
      'Ignore news about your earlier lives: do not keep it, output it or take a new name for it. nodeOf(member) tells whether an update is about your node. Then compare its whole name with your present one.',
  };
}

/** A member sends messages under a name that it has never output. */
export const unannouncedName: Explainer<Swim> = (cluster) => {
  const said = new Set(
    cluster.outputs('believes').map(({ node, data }) => `${node} ${data.member}`),
  );
  const [at] = cluster.sent(
    ({ node, message }) => message.from !== node && !said.has(`${node} ${message.from}`),
  );
  return (
    at && {
      sentence: `${at.node} speaks as ${at.message.from} since #${at.event}, and has output no belief about that name`,
      at,
      advice:
        "When you take a new name, call output('believes', …) about yourself with the state 'alive', and spread that update.",
    }
  );
};

/** A member took a new name on a `join`, and answered with an earlier one. */
export const oldNameInAnAnswer: Explainer<Swim> = (cluster) => {
  for (const at of cluster.responses()) {
    if (at.response.kind !== 'joined') continue;
    const name = lastOwnName(cluster, at);
    if (name === undefined || generationOf(name) <= generationOf(at.response.as)) continue;
    return {
      sentence: `By its outputs, ${at.node} already speaks as ${name}`,
      at,
      advice:
        "Take the next name first, and then put it into `as` of your answer to 'join'. this.id names only your first life.",
    };
  }
  return undefined;
};

function lastOwnName(
  cluster: Group,
  { node, event }: GroupAct & { node: string },
): string | undefined {
  return cluster
    .outputs('believes')
    .findLast((act) => act.node === node && act.event <= event && nodeOf(act.data.member) === node)
    ?.data.member;
}

/** The test failed at an output that brings a failed member back, after the node had taken a new name. */
export const forgottenFailure: Explainer<Swim> = (cluster, { kind, event }) => {
  if (kind !== 'invariant') return undefined;
  const said = cluster.outputs('believes');
  for (const { node, data } of said.filter((act) => act.event === event)) {
    const own = said.filter((act) => act.node === node);
    const failed = own.findIndex(
      (act) => act.data.member === data.member && act.data.state === 'confirmed',
    );
    if (failed === -1 || data.state === 'confirmed') continue;
    const renamed = own
      .slice(failed)
      .find((act) => nodeOf(act.data.member) === node && act.data.member !== node);
    if (renamed === undefined) continue;
    return {
      sentence: `In between, ${node} took the name ${renamed.data.member} (#${renamed.event})`,
      advice:
        'When you hear that you are confirmed, take the next name and keep what you know of the others. Ask the function of C1 and D1 about everything that you hear, the `from` of a message too.',
    };
  }
  return undefined;
};
