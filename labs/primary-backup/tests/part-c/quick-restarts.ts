// Part C: servers restart before the master can notice their silence.

import { chainRules as invariants } from '../chain-rules.ts';
import { chainOf, NEXT_CHAIN_WITHIN_MS } from '../chain.ts';
import { append, done, expectValue, put } from '../clients.ts';
import { example } from '../test-kinds.ts';

const NEW_PLACE =
  's1 and s2 were back before the master could notice their silence, so only their pings can show the restart. The master then takes each of them out, and gives it a new place behind the tail. There it copies the state, and answers nobody until then.';

export const quickRestarts = example({
  id: 'C59',
  title: 'head and middle restart between two pings, and get the state from the tail',
  reading: { work: 'vanrenesse-schneider-2004', section: '3.2, Extending a Chain' },
  guide:
    'A server that has restarted is a new server with an old name. It gets a new place behind the tail. So the next chain may have the same length, and even the same names.',
  run: async (subject) => {
    const cluster = await chainOf(subject, { servers: 3, clients: 1, invariants });
    await done(cluster, 'c1', put('x', 'ab'));
    for (const server of ['s1', 's2']) cluster.crash(server);
    for (const server of ['s1', 's2']) cluster.restart(server);
    await cluster.runFor(NEXT_CHAIN_WITHIN_MS);
    await done(cluster, 'c1', append('x', 'c'));
    cluster.crash('s3');
    await expectValue(
      cluster,
      'c1',
      'x',
      'abc',
      "s3 had 'ab' when s1 and s2 restarted, and c1 appended c since",
      () => NEW_PLACE,
    );
  },
});
