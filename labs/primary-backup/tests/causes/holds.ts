// Searches a message for a key or a value. Only explainers may do that: students design the messages.

/** All texts in a message, with the names of its fields. */
function textsIn(message: unknown): readonly string[] {
  if (typeof message === 'string') return [message];
  if (typeof message !== 'object' || message === null) return [];
  const parts: unknown[] =
    Symbol.iterator in message ? [...(message as Iterable<unknown>)] : Object.entries(message);
  return parts.flatMap(textsIn);
}

/** Whether a message has exactly this text. */
export function holds(message: unknown, text: string): boolean {
  return textsIn(message).includes(text);
}

/** Whether a message has each word of this text. A store may travel as one long text. */
export function holdsWords(message: unknown, text: string): boolean {
  const words = new Set(textsIn(message).flatMap((one) => one.split(/[^a-z]+/)));
  return text.split(' ').every((word) => words.has(word));
}
