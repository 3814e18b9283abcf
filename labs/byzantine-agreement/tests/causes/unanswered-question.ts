import type { Cluster } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Mining } from '../../contract.ts';
import { digestOf } from '../../given.ts';
import { isTraitor } from '../traitors.ts';

/** The last get-block of a miner, if its receiver had that block and has not sent it since. */
export function unansweredQuestion(cluster: Cluster<Mining>, miner: NodeId) {
  const question = cluster
    .delivered(({ from, message }) => from === miner && message?.kind === 'get-block')
    .at(-1);
  if (question?.message.kind !== 'get-block' || isTraitor(cluster, question.node)) return undefined;
  const { hash } = question.message;
  const isWanted = (body: Mining['message'] | Mining['response'] | undefined): boolean =>
    (body?.kind === 'block' || body?.kind === 'mined') && digestOf(body.block) === hash;
  const acts = cluster.acts.filter(({ node }) => node === question.node);
  const hadBlock = acts.some(
    (act) =>
      act.event < question.event &&
      ((act.kind === 'delivered' && isWanted(act.message)) ||
        (act.kind === 'responded' && isWanted(act.response))),
  );
  // A lost answer counts, too: then the miner should have asked again.
  const hasAnswered = acts.some(
    (act) =>
      act.event >= question.event &&
      act.kind === 'sent' &&
      act.to === miner &&
      isWanted(act.message),
  );
  return hadBlock && !hasAnswered ? question : undefined;
}
