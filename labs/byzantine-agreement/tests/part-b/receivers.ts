import type { Cluster } from '@netsplit/harness';
import type { Generals } from '../../contract.ts';

function hasSigned(general: string, message: Generals['message'] | undefined): boolean {
  for (let layer = message; layer?.kind === 'countersigned'; layer = layer.inner) {
    if (layer.inner?.signer === general) return true;
  }
  return false;
}

/** Step 2 of part B: an order goes on only to the generals that have not signed it. */
export function expectNoReturnToSigner(cluster: Cluster<Generals>): void {
  const tested = cluster.nodesOf('general-signed');
  const [act] = cluster.sent(
    ({ node, to, message }) => tested.includes(node) && to !== node && hasSigned(to, message),
  );
  cluster.expect(
    act === undefined,
    `${act?.node} passed an order on to ${act?.to}, whose signature is in that message`,
    act,
    'Collect the signers of all layers, the commander too. Send the order only to the other lieutenants.',
  );
}
