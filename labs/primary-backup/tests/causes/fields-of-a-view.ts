// Explains an output 'view' that lacks the fields of the contract.

import type { Service } from '../service-types.ts';
import type { Finding } from './explained.ts';

const FIELDS = ['number', 'primary', 'backup'] as const;

/** Tests run code that has errors of types, so an output may have any form. */
export function missingFields(cluster: Service): Finding | undefined {
  const view = cluster.outputs('view').at(-1);
  const missing = FIELDS.filter((field) => view?.data[field] === undefined);
  if (view === undefined || missing.length === 0) return undefined;
  return {
    sentence: `The output at #${view.event} lacks ${missing.join(', ')}`,
    advice:
      "Say output('view', { number, primary, backup }), with these three fields side by side. A view without a backup has backup: null.",
  };
}
