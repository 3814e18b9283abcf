import { createValueCodec, messageOf } from '@netsplit/simulator';
import { NO_LAB, type Subject, subjectFor } from '@netsplit/harness';
import type { HttpRequest, HttpResponse } from './world/http/http-data.ts';
import { EndlessLoop } from './world/loop-watch.ts';
import type { Service } from './service.ts';

const WAIT_WITH_A_TIMER =
  'While a loop runs, no message arrives and the clock stands still. To wait, await a timer';

/** `fetch failed` says nothing without its cause. */
function withCause(thrown: unknown): string {
  const cause = thrown instanceof Error ? thrown.cause : undefined;
  return cause instanceof Error ? `${messageOf(thrown)} (${cause.message})` : messageOf(thrown);
}

/** Requests and responses of services over HTTP, as tests see them. */
export interface HttpProtocol {
  readonly message: unknown;
  readonly request: HttpRequest;
  readonly response: HttpResponse;
  readonly outputs: Readonly<Record<string, unknown>>;
}

/**
 * Makes a subject of services, by their roles, so that a {@link clusterProperty} can test them.
 *
 * @example
 * const subject = servicesAsSubject({ store: await loadService('src/store.ts') });
 * const results = await runTests({ tests, subject });
 */
export function servicesAsSubject(services: Readonly<Record<string, Service>>): Subject {
  const roles = Object.fromEntries(Object.keys(services).map((role) => [role, role]));
  const all = Object.values(services);
  return subjectFor({
    name: 'services',
    codeHash: all.map(({ codeHash }) => codeHash).join('-'),
    contract: { lab: NO_LAB, roles },
    factory: (role) => {
      const service = services[role];
      if (service !== undefined) return service.create;
      throw new RangeError(`there is no service '${role}': there are ${Object.keys(roles).join()}`);
    },
    call: () => {
      throw new Error('services have no functions to call');
    },
    valueCodec: createValueCodec(),
    guard: (run) => run(),
    explain: (thrown) => {
      const [place] = all.flatMap((service) => service.placeOf(thrown) ?? []);
      return {
        message: withCause(thrown),
        ...(place !== undefined && { place }),
        ...(thrown instanceof EndlessLoop && { isHang: true, cure: WAIT_WITH_A_TIMER }),
      };
    },
  });
}
