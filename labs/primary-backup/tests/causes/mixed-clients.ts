// Explains a write that got the result of another client.

import type { Violation } from '@netsplit/harness';
import type { Service } from '../service-types.ts';
import { told } from '../told.ts';
import type { Finding } from './explained.ts';

/** Finds a first command of a client that is a put, and was answered with a result that another client had got before. */
export function answerOfAnotherClient(
  cluster: Service,
  { kind, event }: Violation,
): Finding | undefined {
  const [response] = cluster.responses((act) => act.event === event);
  const write = cluster.operations.find(({ node }) => node === response?.node);
  if (kind !== 'expectation' || !response || write?.id !== response.id) return undefined;
  const { result } = response.response;
  if (write.request.kind !== 'put' || result === write.request.value) return undefined;
  const [other] = cluster.responses(
    (act) => act.event < response.event && act.response.result === result,
  );
  if (other === undefined) return undefined;
  return {
    sentence: `It is the answer that ${other.node} got at #${other.event}, and ${told(write.request)} is the first command of ${write.node}`,
    advice:
      'Each client counts its own commands, so two clients use the same numbers. A server has to remember the last number and result under the name of each client. Otherwise it takes a new command for a copy.',
  };
}
