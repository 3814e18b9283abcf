// The tests of parts A, C and F read the messages of given/messages.ts. No compiler holds a program's messages against them.

import type { Mistranslation } from '@netsplit/harness';

const ROLES = new Set(['acceptor', 'proposer', 'proposer-with-quorums', 'patient-proposer']);

const FIELDS: Readonly<Record<string, readonly string[]>> = {
  Prepare: ['ballot'],
  Promised: ['ballot', 'accepted'],
  Accept: ['ballot', 'value'],
  Accepted: ['ballot', 'value'],
  Refused: ['ballot', 'promised'],
  Learn: ['value'],
};

export const mistranslation: Mistranslation = (lives) => {
  for (const { id, events } of lives) {
    const start = events[0]?.line;
    if (start?.type !== 'start' || !ROLES.has(start.role)) continue;
    for (const effect of events.flatMap(({ answer }) => answer.effects)) {
      const slip = 'message' in effect ? slipIn(Object(effect.message) as object) : undefined;
      if (slip !== undefined)
        return `First compare your messages with given/messages.ts, because the tests read them. ${id} sent ${slip}.`;
    }
  }
  return undefined;
};

function slipIn(message: { readonly kind?: unknown }): string | undefined {
  const { kind } = message;
  if (typeof kind !== 'string') return "a message without the field 'kind'";
  const [meant, fields = []] =
    Object.entries(FIELDS).find(([name]) => name.toLowerCase() === kind.toLowerCase()) ?? [];
  if (meant !== undefined && meant !== kind)
    return `the kind '${kind}', which has to be spelled '${meant}'`;
  const missing = fields.find((field) => !(field in message));
  if (missing === undefined) return undefined;
  return `${kind} without the field '${missing}'${missing === 'accepted' ? ', which is null if nothing is accepted' : ''}`;
}
