// The tests that look for causes. The record of failures runs a test again when the module that exports it changes, or an
// import of that module. So `index.ts` must not wrap them: it imports every test.

import { partA } from '../part-a.ts';
import { errands } from '../part-a/errands.ts';
import { everyErrand } from '../part-a/every-errand.ts';
import { newOrders } from '../part-a/new-orders.ts';
import { proxies } from '../part-a/proxies.ts';
import { lives } from '../part-d/lives.ts';
import { partE } from '../part-e.ts';
import { nacks } from '../part-e/nacks.ts';
import { witnesses } from '../part-e/witnesses.ts';
import { explainedPartB } from './bad-network-news.ts';
import { explainedPartC, explainedPartD } from './by-property.ts';
import { withCauses } from './by-test.ts';

export const explained = {
  partA: [...partA, errands, proxies].flatMap(withCauses),
  endOfPartA: [everyErrand, newOrders].flatMap(withCauses),
  partB: explainedPartB.flatMap(withCauses),
  partC: explainedPartC.flatMap(withCauses),
  partD: explainedPartD.flatMap(withCauses),
  lives: withCauses(lives),
  partE: [...partE, nacks, witnesses].flatMap(withCauses),
};
