import { Node, type NodeId, type RequestId } from '@netsplit/simulator/node';
import type { FindPayment, Mine, Mined, Outputs, Receipt } from '../contract.ts';
import {
  ANNOUNCE_MS,
  type Block,
  digestOf,
  GENESIS,
  hasProof,
  type MinerMessage,
  solve,
} from '../given.ts';

/** It keeps every proven block, and judges each branch anew from its end. It also relays each new tip. */
export class Miner extends Node<MinerMessage, Mine | FindPayment, Mined | Receipt, Outputs> {
  tip = GENESIS;
  blocks = new Map<string, Block>();

  override onStart(): void {
    this.setTimer('announce', ANNOUNCE_MS);
  }

  override onRequest(id: RequestId, request: Mine | FindPayment): void {
    const chain = this.chainOf(this.tip);
    const coin = request.kind === 'mine' ? request.payment?.coin : request.coin;
    const depth = chain.findIndex(({ payment }) => payment !== null && payment.coin === coin);
    if (request.kind === 'find-payment') {
      this.respond(id, {
        kind: 'receipt',
        to: chain[depth]?.payment?.to ?? null,
        confirmations: depth + 1,
      });
      return;
    }
    const payment = depth < 0 ? request.payment : null;
    const block = solve({ parent: this.tip, miner: this.id, work: request.work, payment });
    this.respond(id, { kind: 'mined', block });
    this.keep(block);
  }

  override onMessage(from: NodeId, message: MinerMessage): void {
    if (message.kind === 'get-block') {
      const block = this.blocks.get(message.hash);
      if (block) this.send(from, { kind: 'block', block });
    } else if (hasProof(message.block)) {
      this.keep(message.block);
      const hash = this.chainOf(digestOf(message.block)).at(-1)?.parent ?? GENESIS;
      if (hash !== GENESIS) this.send(from, { kind: 'get-block', hash });
    }
  }

  override onTimer(): void {
    const block = this.blocks.get(this.tip);
    if (block) this.broadcast({ kind: 'block', block });
    this.setTimer('announce', ANNOUNCE_MS);
  }

  keep(arrived: Block): void {
    const key = digestOf(arrived);
    if (this.blocks.has(key)) return;
    this.blocks.set(key, arrived);
    const affected = [key];
    const before = this.tip;
    for (const hash of affected) {
      if (this.workOf(hash) > this.workOf(this.tip)) this.tip = hash;
      for (const [each, { parent }] of this.blocks) if (parent === hash) affected.push(each);
    }
    const block = this.blocks.get(this.tip);
    if (!block || this.tip === before) return;
    this.broadcast({ kind: 'block', block });
    this.output('adopts', { hash: this.tip, block });
  }

  /** The newest block comes first. */
  chainOf(hash: string): Block[] {
    const chain = [];
    for (let block = this.blocks.get(hash); block; block = this.blocks.get(block.parent))
      chain.push(block);
    return chain;
  }

  /** A chain with a gap or a double spend has no work. */
  workOf(hash: string): number {
    const chain = this.chainOf(hash);
    const coins = chain.flatMap(({ payment }) => (payment ? [payment.coin] : []));
    if (chain.at(-1)?.parent !== GENESIS || new Set(coins).size < coins.length) return 0;
    return chain.reduce((sum, { work }) => sum + work, 0);
  }
}
