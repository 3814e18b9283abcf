// Converts requests and responses to operations on a key-value store, for `netsplit check --model kv`.
import type { Meaning } from '@netsplit/checkers';
import type { Done } from './contract.ts';

/** For each model, by its name: how to read a request and its response as the model's input and output. */
export const meanings: Readonly<Record<string, Meaning>> = {
  kv: {
    // A request to a shard master has no key.
    input: (request) => ('key' in Object(request) ? { input: request } : undefined),
    // The model expects no output of a put or an append, so the value in their responses is left out.
    output: (input, response) => {
      const { kind } = input as { readonly kind: string };
      return kind === 'get' ? ((response as Done | null)?.result ?? response) : null;
    },
  },
};
