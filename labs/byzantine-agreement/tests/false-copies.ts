// A traitor's false copies overtake the messages of correct nodes.

import type { PbftMessage } from '../given.ts';
import type { Solo } from './replicas.ts';
import { forged } from './script.ts';

export const AFTER_FALSE_COPIES = 's4 sent copies with invalid signatures first';
export const VERIFY_FIRST =
  'Call verify() before you note a message as seen. A false copy may have the fields or the signature of a true message, and must not block it.';

/** The message with another value under its old signature. */
function altered(message: PbftMessage): PbftMessage {
  if (message.kind === 'request') return { ...message, text: '?' };
  if (message.kind === 'checkpoint') return { ...message, state: { ...message.state, text: '?' } };
  return { ...message, view: message.view + 1 };
}

/** Delivers each message from its signer, after two false copies from s4. */
export async function getsAfterFalseCopies(
  solo: Solo,
  ...messages: readonly PbftMessage[]
): Promise<void> {
  for (const message of messages) {
    await solo.getsFrom('s4', forged(message), altered(message));
    await solo.gets(message);
  }
}
