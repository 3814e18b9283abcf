import { deflateRawSync, inflateRawSync } from 'node:zlib';
import { type SessionChoice, sessionChoiceSchema } from '@netsplit/simulator';
import type { Origin } from './branch.ts';
import { ChoiceTextError, pack, readChoices, unpack, writeChoices } from './choice-text.ts';
import { readLink } from '../model/link.ts';
import type { Opening } from './lab.ts';
import type { LiveChoice } from './protocol.ts';
import * as z from 'zod';

/*
 * Encodes a session's forks in an address: the beginning of each fork and its choices. The link opens the same runs
 * elsewhere, because the same choices on the same code repeat a run.
 */

export type TreeEntry =
  | {
      readonly kind: 'root';
      readonly opening: Opening;
      readonly choices: readonly LinkedChoice[];
    }
  | ({ readonly kind: 'fork' } & LinkedFork);

export interface LinkedFork {
  /** The position of the parent's entry. */
  readonly parent: number;
  readonly origin: Omit<Origin, 'parent'>;
  /** The rest of the fork's past, if its parent no longer has these choices. */
  readonly earlier?: readonly SessionChoice[];
  readonly choices: readonly LinkedChoice[];
}

type LinkedChoice = Exclude<LiveChoice, { do: 'fork' }>;

/** The code that a link was made on. */
export interface LinkedCode {
  readonly lab: string;
  readonly codeHash: string;
}

/** A link cannot be opened here. The message says why. */
export class LinkRefused extends Error {
  override readonly name = 'LinkRefused';
}

const VERSION = '1';
const HASH_LENGTH = 12;
const MOST_UNPACKED_BYTES = 4 * 1024 * 1024;
const DAMAGED = 'this link is damaged: perhaps not all of it was copied';

export function writeTree(tree: readonly TreeEntry[], { lab, codeHash }: LinkedCode): string {
  return [VERSION, lab, codeHash.slice(0, HASH_LENGTH), ...tree.map(entryText)].join('!');
}

/** The code that an address was made on, from its part after `#`; undefined if it has no runs in it. */
export function linkedCode(hash: string): LinkedCode | undefined {
  const [, lab, codeHash] = readLink(hash).live?.split('!') ?? [];
  return lab === undefined || codeHash === undefined ? undefined : { lab, codeHash };
}

/**
 * @param here the code that would run the link's choices
 * @throws {LinkRefused} for a link that is damaged, or is about another lab
 */
export function readTree(link: string, here: Pick<LinkedCode, 'lab'>): readonly TreeEntry[] {
  const [version, lab = '', , ...entries] = link.split('!');
  if (version !== VERSION) {
    throw new LinkRefused(
      `this link was written by another netsplit: it is of version ${version?.slice(0, 20) ?? ''}, and this one reads ${VERSION}`,
    );
  }
  if (entries.length === 0) throw new LinkRefused(DAMAGED);
  if (lab !== here.lab) {
    throw new LinkRefused(`this link is about the lab ${lab}, and here runs ${here.lab}`);
  }
  try {
    return entries.map(readEntry);
  } catch (error) {
    if (error instanceof ChoiceTextError) throw new LinkRefused(error.message);
    throw error;
  }
}

/** A sentence, if a link was made with other code than the session's own link. An update of the lab also changes the code. */
export function otherCodeIn(link: string, own: string): string | undefined {
  const [theirs, ours] = [link, own].map((text) => text.split('!')[2]?.slice(0, HASH_LENGTH));
  if (theirs === ours) return undefined;
  return `This link was made with other code (${theirs}) than runs here (${ours})`;
}

function entryText(entry: TreeEntry): string {
  const choices = writeChoices(entry.choices);
  if (entry.kind === 'root') return `R${openingText(entry.opening)}:${choices}`;
  const { after, choices: count, cut } = entry.origin;
  const parts = [entry.parent, after, count, ...(cut === undefined ? [] : [cut])];
  const { earlier = [] } = entry;
  const past = earlier.length === 0 ? '' : `.${packEarlier(earlier)}`;
  return `F${parts.join('*')}${past}:${choices}`;
}

function readEntry(text: string): TreeEntry {
  const [head = '', choiceText = ''] = text.slice(1).split(':');
  const choices = readChoices(choiceText).filter((choice) => choice.do !== 'fork');
  if (text.startsWith('R')) return { kind: 'root', opening: readOpening(head), choices };
  const [place = '', past] = head.split('.');
  const numbers = place.split('*').map(Number);
  const [parent = -1, after = 0, count = 0, cut] = numbers;
  if (!text.startsWith('F') || numbers.some((one) => !Number.isSafeInteger(one) || one < 0)) {
    throw new LinkRefused(DAMAGED);
  }
  const origin = { after, choices: count, ...(cut === undefined ? {} : { cut }) };
  return {
    kind: 'fork',
    parent,
    origin,
    choices,
    earlier: past === undefined ? [] : unpackEarlier(past),
  };
}

/** A test may have made hundreds of choices, so they are compressed. */
function packEarlier(choices: readonly SessionChoice[]): string {
  return deflateRawSync(JSON.stringify(choices)).toString('base64url');
}

function unpackEarlier(text: string): readonly SessionChoice[] {
  try {
    const json = inflateRawSync(Buffer.from(text, 'base64url'), {
      maxOutputLength: MOST_UNPACKED_BYTES,
    });
    const choices: unknown = JSON.parse(json.toString());
    // Parsed choices have their fields in another order, and would give another link.
    z.array(sessionChoiceSchema).parse(choices);
    return choices as readonly SessionChoice[];
  } catch {
    throw new LinkRefused(DAMAGED);
  }
}

const PLAIN_ID = /^[\w-]+$/;

function openingText(opening: Opening): string {
  return opening.kind === 'scenario' && opening.seed === undefined && PLAIN_ID.test(opening.id)
    ? `s${opening.id}`
    : `j${pack(opening)}`;
}

const seed = z.union([z.number(), z.string()]);
const openingSchema = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.literal('scenario'), id: z.string(), seed: seed.optional() }),
  z.strictObject({
    kind: z.literal('cluster'),
    spec: z.strictObject({
      nodes: z.record(z.string(), z.string()),
      seed,
      network: z.record(z.string(), z.json()).optional(),
    }),
  }),
  z.strictObject({
    kind: z.literal('test'),
    id: z.string(),
    seed: z.number(),
    case: z.json().optional(),
    cluster: z.number().int().min(0),
  }),
]);

function readOpening(text: string): Opening {
  if (text.startsWith('s')) return { kind: 'scenario', id: text.slice(1) };
  const opening = unpack(text.slice(1));
  // A parsed opening has its fields in another order, and would give another link.
  if (openingSchema.safeParse(opening).success) return opening as Opening;
  throw new LinkRefused(DAMAGED);
}
