import { type HttpProtocol, loadService, servicesAsSubject } from 'netsplit/services';
import { clusterProperty, fc, pauses, requests, runTestProgram, scene } from 'netsplit/testing';

const oneItemEach = clusterProperty<HttpProtocol>({
  title: 'an order takes one item out of the stock',
  violates: 'no more items are taken than ordered',
  scene: scene({
    nodes: { shop: 1, warehouse: 1 },
    workload: requests({ to: 'shop', request: fc.constant({ method: 'POST', path: '/orders' }) }),
    faults: [pauses()],
  }),
  liveness: {
    goal: ({ operations }) => operations.every(({ answered }) => answered),
    withinMs: 2000,
    what: 'every order is answered',
  },
  needs: [
    {
      mark: 'an order succeeds',
      when: ({ operations }) => operations.some(({ response }) => response?.body === 'ordered'),
    },
  ],
  async check(cluster) {
    const ordered = cluster.operations.length;
    const stock = cluster.request('w1', { path: '/stock' });
    await cluster.runUntil(() => stock.answered, { withinMs: 1000, what: 'the stock is told' });
    const taken = 100 - Number(stock.response?.body);
    cluster.expect(taken <= ordered, `${taken} items were taken for ${ordered} orders`);
  },
});

const warehouse = await loadService(`${import.meta.dirname}/warehouse.ts`);
const shop = await loadService(`${import.meta.dirname}/shop.ts`, {
  env: () => ({ WAREHOUSE: 'w1' }),
});
await runTestProgram({
  tests: [oneItemEach],
  subject: servicesAsSubject({ shop, warehouse }),
});
