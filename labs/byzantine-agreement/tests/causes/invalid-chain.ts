// Words the failure of a miner that has adopted an invalid chain: where the invalid block is, and how it came.

import type { NodeId } from '@netsplit/simulator';
import { type Block, hasProof } from '../../given.ts';

export interface InvalidChain {
  readonly miner: NodeId;
  /** From the first block to the adopted one. */
  readonly chain: readonly Block[];
  /** The place of the first invalid block. */
  readonly at: number;
  /** That block came before one of its ancestors. */
  readonly hasWaited: boolean;
}

/** The flaw, as a clause after "adopted a chain with", and advice. */
export function invalidChain(found: InvalidChain): readonly [flaw: string, advice: string] {
  const { miner, chain, at, hasWaited } = found;
  const block = chain[at];
  if (block === undefined) throw new RangeError(`a chain of ${chain.length} has no place ${at}`);
  const [flaw, advice] = hasProof(block) ? secondPayment(found, block) : noProof(found, block);
  const isOwn = block.miner === miner;
  return [
    joined('. ', [
      flaw,
      hasWaited && `Block ${at + 1} had to wait for an ancestor`,
      isOwn && `Block ${at + 1} names ${miner} as its miner`,
    ]),
    joined(' ', [
      advice,
      isOwn && 'Check every block that comes, also one that names you as its miner.',
      at < chain.length - 1 &&
        'If you do refuse that block, it must not count as a parent either: its descendants are invalid, too.',
    ]),
  ];
}

function joined(separator: string, parts: readonly (string | false)[]): string {
  return parts.filter((part) => part !== false).join(separator);
}

function noProof({ chain, at, hasWaited }: InvalidChain, { work }: Block): [string, string] {
  return [
    `a block that claims the work ${work} without a proof: block ${at + 1} of ${chain.length}`,
    joined(' ', [
      hasWaited
        ? 'Call hasProof() on every block as it comes, also on one that has to wait or that you have asked for.'
        : 'Call hasProof() on every block as it comes, whatever its work, and keep none that fails.',
      at === 0 && 'The first block of a chain needs its proof, too.',
    ]),
  ];
}

function secondPayment(
  { chain, at, hasWaited }: InvalidChain,
  { payment }: Block,
): [string, string] {
  const first = chain.findIndex((one) => one.payment?.coin === payment?.coin);
  const isSamePayee = chain[first]?.payment?.to === payment?.to;
  return [
    joined('. ', [
      `two payments of the coin ${payment?.coin || '""'}, in blocks ${first + 1} and ${at + 1} of ${chain.length}`,
      isSamePayee && `Both pay ${JSON.stringify(payment?.to)}`,
    ]),
    joined(' ', [
      'Look for a block’s coin in all its own ancestors, back to GENESIS, whichever chain is yours.',
      first === at - 1
        ? 'Begin with the parent itself.'
        : chain.slice(first, at).some((one) => one.payment === null) &&
          'Go on after a block without a payment.',
      isSamePayee && 'Compare the coins alone, not the payees.',
      hasWaited &&
        'Check a block that has waited when it joins the chain, against the blocks that join with it too.',
    ]),
  ];
}
