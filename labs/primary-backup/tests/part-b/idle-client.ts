import { DEAD_AFTER_MS, VIEW_SERVICE } from '../../given.ts';
import { done, put } from '../clients.ts';
import { primaryAndBackup } from '../service.ts';
import { stopsBackingOff } from '../several-parts/growing-waits.ts';
import { storeOfB } from '../stores.ts';
import { example } from '../test-kinds.ts';

const COMMANDS = 5;

export const idleClient = example({
  id: 'B25',
  title: 'a client does not ask for the view after each answer, and limits its back-off',
  reading: { work: 'vanrenesse-schneider-2004', section: 'Primary/Backup Protocols' },
  guide:
    'Ask for the view again only when a command gets no answer. Cancel the retry timer with the answer, or let it do nothing while no command is open.',
  run: async (subject) => {
    const cluster = await primaryAndBackup(subject, { clients: 1 });
    const questions = [];
    for (let count = 0; count < COMMANDS; count++) {
      await done(cluster, 'c1', put('x', `${count}`));
      const answeredAtMs = cluster.nowMs;
      await cluster.runFor(DEAD_AFTER_MS);
      questions.push(
        ...cluster.sent(
          ({ node, to, atMs }) => node === 'c1' && to === VIEW_SERVICE && atMs > answeredAtMs,
        ),
      );
    }
    cluster.expect(
      questions.length < COMMANDS,
      `c1 did ${COMMANDS} commands without a fault, and sent ${questions.length} messages to ${VIEW_SERVICE} while no command was open`,
      questions[0],
    );
    await stopsBackingOff(storeOfB, subject);
  },
});
