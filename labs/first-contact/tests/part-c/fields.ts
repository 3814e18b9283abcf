// Part C. Compares the fields of outputs and answers with the request. The other invariants rely on these fields.

import { invariant } from '@netsplit/harness';
import type { FirstContact } from '../../contract.ts';
import { SERVER } from '../../given.ts';
import { invoked, shown, told } from '../exchange.ts';

export const anOutputRepeatsItsRequest = invariant<FirstContact>(
  'the server tells only of additions that a client asked for',
  (report, cluster) => (act) => {
    if (act.kind !== 'output' || act.output !== 'added') return;
    const { client, counter, amount } = act.data;
    if (!cluster.nodesOf('client').includes(client)) {
      return report(
        `${SERVER} told of an addition by ${client}, which is no client`,
        act,
        "In output('added', { client, counter, amount, value }), client is the node that asked for the addition: the sender of the message.",
      );
    }
    const isAsked = invoked(cluster, client, act.atMs).some(
      ({ request }) =>
        request.kind === 'add' && request.counter === counter && request.amount === amount,
    );
    if (isAsked) return;
    report(
      `${SERVER} told of an addition of ${JSON.stringify(amount)} to ${counter} by ${client}, and ${client} has asked for no such addition`,
    );
  },
  {
    advice:
      "Compare the output 'added' with the request: counter and amount are those of the request, and client is the node that " +
      'sent it. A reading has no such output.',
  },
);

export const anAnswerNamesItsCounter = invariant<FirstContact>(
  'the answer to an addition or a reading names its counter and a number',
  (report, cluster) => (act) => {
    if (act.kind !== 'responded') return;
    const operation = cluster.operations.find(({ id }) => id === act.id);
    if (operation?.request.kind !== 'add' && operation?.request.kind !== 'read') return;
    const { request, response } = operation;
    if (response?.kind !== 'count' || typeof response.value !== 'number') {
      return report(
        `${told(operation)}: the answer is { kind: 'count', counter, value }, and value is a number`,
        act,
        'Look at the value that the client gives to this.respond. It has to be a Count (see contract.ts), for an addition and for a reading. A counter that nobody has added to has the value 0.',
      );
    }
    if (response.counter === request.counter) return;
    report(
      `${operation.id} of ${act.node} is about the counter '${request.counter}', and its answer, ${shown(operation)}, names the counter ${JSON.stringify(response.counter)}`,
    );
  },
  {
    advice:
      'Let the answer repeat the counter of its request (see Count in contract.ts). If your code does that, this is the ' +
      'answer to another request: follow its number through the client and the server. Part B tests that.',
  },
);
