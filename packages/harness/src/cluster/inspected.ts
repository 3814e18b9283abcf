import { dataOfFields, StateError } from '@netsplit/simulator';

type Fields = Readonly<Record<string, unknown>>;

/**
 * The fields of a node, for a test. A lab's code runs in another realm, and a test gets only its data, as it does from the jail. So
 * a method such as `toJSON` changes no verdict. A class of the test's own realm stays live.
 */
export function inspected(fields: Fields): Fields {
  if (Object.prototype.isPrototypeOf.call(Object.prototype, fields)) return fields;
  try {
    return dataOfFields(fields);
  } catch (error) {
    // An explainer looks for the field that is no data.
    if (error instanceof StateError) return fields;
    throw error;
  }
}
