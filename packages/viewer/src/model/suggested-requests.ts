interface Sample {
  readonly role: string;
  readonly request: unknown;
  readonly named?: readonly string[];
}

interface RunningNode {
  readonly id: string;
  readonly role: string;
}

/**
 * The requests to suggest for a node, as JSON. Samples come from other clusters, and right code fails if it is told to send to a
 * node that does not exist. So another node takes the place of each missing one; if none is left, the sample is left out.
 */
export function suggestedRequests(
  samples: readonly Sample[],
  asked: RunningNode,
  nodes: readonly RunningNode[],
): readonly string[] {
  const texts = samples.flatMap(({ role, request, named = [] }) => {
    if (role !== asked.role) return [];
    const spare = nodes.filter(
      (one) => one.role === role && one.id !== asked.id && !named.includes(one.id),
    );
    let text = JSON.stringify(request);
    for (const missing of named.filter((name) => !nodes.some(({ id }) => id === name))) {
      const other = spare.shift();
      if (other === undefined) return [];
      text = text.replaceAll(JSON.stringify(missing), () => JSON.stringify(other.id));
    }
    return [text];
  });
  return [...new Set(texts)];
}
