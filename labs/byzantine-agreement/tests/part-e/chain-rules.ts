// The rule of part E. It judges a miner by the blocks that the miner has received or made.

import { type Act, type Cluster, invariant } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Mine, Mining } from '../../contract.ts';
import { type Block, digestOf, GENESIS, hasProof } from '../../given.ts';
import { invalidChain } from '../causes/invalid-chain.ts';
import { misfit } from '../form.ts';

type Objection = readonly [deed: string, advice: string];

const ADVICE = {
  complete:
    'A block counts only when you have all its ancestors, back to GENESIS. Until then, keep it and ask for the missing block.',
  mostWork:
    "Keep every block with a proof, also before its parent comes. Compare chains by the sum of their work, and output 'adopts' for a new tip.",
  ownChain:
    'Check a block’s coin against its own ancestors only. A payment on another branch does not count, even if that branch is your present chain.',
  waiting:
    "Keep every block that waits, however many there are. When a block joins a chain, try all blocks that wait for it, and all that wait for those. Go on after an invalid one. Output 'adopts' for the one whose chain has the greatest sum of work.",
  confirmations:
    'Confirmations count blocks, not work: from the payment’s block to the present tip, both included.',
  tie: 'Change the tip only for a chain with strictly more work, summed over its blocks.',
  mined:
    'Make the block with solve(), on your tip. Leave the payment out only if the chain of your tip has spent its coin.',
  spent:
    'Before you mine a payment, look for its coin in all blocks from your tip back to GENESIS. Go on after a block without a payment. If the coin is spent, the new block has the payment null.',
  refused:
    "An invalid block ends only its own branch. Go on with the other waiting blocks, and output 'adopts' for the best valid chain before you return.",
  receipt:
    'Search the chain from the present tip back. A payment on another branch does not count.',
  form: "Send and output blocks as solve() made them. The hash in 'adopts' is digestOf(block).",
};

const workOf = (chain: readonly Block[]): number => chain.reduce((sum, { work }) => sum + work, 0);
const placeOf = (coin: string | undefined, chain: readonly Block[]): number =>
  chain.findIndex((one) => coin !== undefined && one.payment?.coin === coin);

/** The blocks of one miner. */
class Ledger {
  readonly #miner: NodeId;
  readonly #seen = new Map<string, Block>();
  /** The blocks that came before one of their ancestors. */
  readonly #waited = new Set<string>();
  /** The valid chains by their last block's hash, the oldest block first. */
  readonly #chains = new Map<string, readonly Block[]>([[GENESIS, []]]);
  #tip = GENESIS;
  #best: readonly Block[] = [];
  /** The last block of the best chain came before one of its ancestors. */
  #hasBestWaited = false;
  /** The block of the latest event let a waiting block be checked, which was invalid. */
  #hasRefusedWaiting = false;

  constructor(miner: NodeId) {
    this.#miner = miner;
  }

  /** Judges all acts of one event together, because their order within a handler is free. */
  judge(acts: readonly Act<Mining>[]): Objection | undefined {
    const [first] = acts;
    this.#hasRefusedWaiting = false;
    if (first?.kind === 'delivered' && first.message?.kind === 'block')
      this.#learn(first.message.block);
    if (first?.kind === 'requested' && first.request.kind !== 'send') {
      const { request } = first;
      const response = acts.find((act) => act.kind === 'responded')?.response;
      const wrong =
        request.kind === 'mine'
          ? this.#toMined(request, response)
          : this.#toReceipt(request.coin, response);
      if (wrong) return wrong;
    }
    const last = acts.findLast((act) => act.kind === 'output' && act.output === 'adopts');
    const wrong = last && this.#toTip(last.data?.hash, last.data?.block);
    if (wrong || this.#work === this.#mostWork) return wrong;
    const stays = `stays on a chain with work ${this.#work}, although it has all blocks of a valid one with work ${this.#mostWork}`;
    if (this.#hasBestWaited)
      return [`${stays}, whose last block had to wait for an ancestor`, ADVICE.waiting];
    if (this.#hasRefusedWaiting)
      return [`${stays}. An invalid block had waited for that chain`, ADVICE.refused];
    const coin = this.#best.at(-1)?.payment?.coin;
    if (placeOf(coin, this.#chain) === -1) return [stays, ADVICE.mostWork];
    return [
      `${stays}. Each of the two chains spends the coin ${JSON.stringify(coin)} once`,
      `${ADVICE.ownChain} ${ADVICE.mostWork}`,
    ];
  }

  get #chain(): readonly Block[] {
    return this.#chains.get(this.#tip) ?? [];
  }

  get #work(): number {
    return workOf(this.#chain);
  }

  get #mostWork(): number {
    return workOf(this.#best);
  }

  #learn(block: Block, hasWaited = false): void {
    const hash = digestOf(block);
    if (this.#chains.has(hash) || misfit(block, 'Block', 'block')) return;
    this.#seen.set(hash, block);
    const before = this.#chains.get(block.parent);
    if (before === undefined) this.#waited.add(hash);
    if (before === undefined || !hasProof(block) || placeOf(block.payment?.coin, before) !== -1) {
      this.#hasRefusedWaiting ||= hasWaited;
      return;
    }
    const chain = [...before, block];
    this.#chains.set(hash, chain);
    if (workOf(chain) > this.#mostWork) {
      this.#best = chain;
      this.#hasBestWaited = hasWaited;
    }
    for (const other of this.#seen.values()) if (other.parent === hash) this.#learn(other, true);
  }

  #toInvalidTip(tip: string): Objection {
    const chain: Block[] = [];
    for (let one = this.#seen.get(tip); one; one = this.#seen.get(one.parent)) chain.unshift(one);
    if (chain[0]?.parent !== GENESIS)
      return ['adopted a chain with a block that it has never received', ADVICE.complete];
    const hashes = chain.map((block) => digestOf(block));
    const at = hashes.findIndex((hash) => !this.#chains.has(hash));
    const hasWaited = this.#waited.has(hashes[at] ?? '');
    const [flaw, advice] = invalidChain({ miner: this.#miner, chain, at, hasWaited });
    return [`adopted a chain with ${flaw}`, advice];
  }

  #toTip(hash: string, block: Block): Objection | undefined {
    if (hash === this.#tip) return undefined;
    if (hash !== digestOf(block))
      return ['output a hash that is not that of the block', ADVICE.form];
    const chain = this.#chains.get(hash);
    if (chain === undefined) return this.#toInvalidTip(hash);
    if (workOf(chain) <= this.#work)
      return [
        `left a chain with work ${this.#work} for one with work ${workOf(chain)}`,
        ADVICE.tie,
      ];
    this.#tip = hash;
    return undefined;
  }

  #toMined(asked: Mine, response: Mining['response'] | undefined): Objection | undefined {
    if (response?.kind !== 'mined' || misfit(response.block, 'Block', 'block')) {
      return [
        'was asked to mine, and did not respond with a block in the same handler',
        ADVICE.mined,
      ];
    }
    const due = {
      parent: this.#tip,
      work: asked.work,
      payment: placeOf(asked.payment?.coin, this.#chain) === -1 ? asked.payment : null,
    };
    const { block } = response;
    const field = (['parent', 'work', 'payment'] as const).find(
      (name) => digestOf(block[name]) !== digestOf(due[name]),
    );
    if (field === 'payment' && due.payment === null && asked.payment !== null)
      return [
        `mined a block with the payment ${JSON.stringify(block.payment)}, although block ${placeOf(asked.payment.coin, this.#chain) + 1} of the ${this.#chain.length} in its chain has spent that coin`,
        ADVICE.spent,
      ];
    if (field)
      return [
        `mined a block with the ${field} ${JSON.stringify(block[field])}, not ${JSON.stringify(due[field])}`,
        ADVICE.mined,
      ];
    this.#learn(block);
    return hasProof(block) ? undefined : ['mined a block without a proof of work', ADVICE.mined];
  }

  #toReceipt(coin: string, response: Mining['response'] | undefined): Objection | undefined {
    if (response?.kind !== 'receipt')
      return [`did not respond with a receipt for ${coin} in the same handler`, ADVICE.receipt];
    const at = placeOf(coin, this.#chain);
    const to = this.#chain[at]?.payment?.to ?? null;
    const count = at === -1 ? 0 : this.#chain.length - at;
    if (response.to === to && response.confirmations === count) return undefined;
    const inChain =
      at === -1
        ? 'has no such payment, so the receipt is null with 0 confirmations'
        : `says ${JSON.stringify(to)} (confirmations: ${count})`;
    return [
      `answered that ${JSON.stringify(coin)} went to ${JSON.stringify(response.to)} (confirmations: ${response.confirmations}), but its chain ${inChain}`,
      at !== -1 && response.to === to ? ADVICE.confirmations : ADVICE.receipt,
    ];
  }
}

/** An event is judged when the next one begins, so a test ends with {@link settle}. */
export const followsMostWork = invariant<Mining>(
  'a miner follows the valid chain with the most work that it knows',
  (report, cluster) => {
    const ledgers = new Map<NodeId, Ledger>();
    let event: Act<Mining>[] = [];
    return (act) => {
      const [first] = event;
      if (first !== undefined && first.event !== act.event) {
        const ledger = ledgers.get(first.node) ?? new Ledger(first.node);
        ledgers.set(first.node, ledger);
        const objection = cluster.spec.nodes[first.node] === 'miner' && ledger.judge(event);
        if (objection) report(`${first.node} ${objection[0]}`, first, objection[1]);
        event = [];
      }
      event.push(act);
    };
  },
  {
    advice:
      'Check each block, add up the work along its chain, and change to a chain only if it has more work.',
  },
);

/** Causes one more event, so that the rule has judged all others. */
export async function settle(cluster: Cluster<Mining>): Promise<void> {
  await cluster.runFor(1);
  cluster.resume(cluster.nodes[0] ?? '');
  await cluster.runFor(1);
}
