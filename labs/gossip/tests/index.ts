import type { LabTest } from '@netsplit/harness';
import { awakenings } from './awakenings.ts';
import { busyNeighbours } from './busy-neighbours.ts';
import { catchingUp } from './catching-up.ts';
import { certificates } from './certificates.ts';
import { contacts } from './contacts.ts';
import { theCallerDecides } from './direction.ts';
import { laterTrees } from './later-trees.ts';
import { longDelays } from './long-delays.ts';
import { manyKeys } from './many-keys.ts';
import { eachOldItemAwakens } from './old-items.ts';
import { partA } from './part-a.ts';
import { tablesOfThePaper } from './part-a-tables.ts';
import { partB } from './part-b.ts';
import { propertiesOfPartB } from './part-b-properties.ts';
import { recurrencesOfThePaper } from './part-b-recurrences.ts';
import { partC } from './part-c.ts';
import { partCProperties } from './part-c-properties.ts';
import { partD } from './part-d.ts';
import { partnersOfReplicas, partnersOfRumours } from './partners.ts';
import { repairUnderLoad } from './repair-under-load.ts';
import { sharedEntries } from './shared-entries.ts';
import { smallMasses } from './small-masses.ts';
import { steadyStream } from './steady-stream.ts';
import { waitingTransfers } from './waiting-transfers.ts';

export const tests: readonly LabTest[] = [
  ...partA,
  ...tablesOfThePaper,
  ...contacts,
  partnersOfRumours,
  ...partB,
  ...recurrencesOfThePaper,
  ...propertiesOfPartB,
  ...awakenings,
  theCallerDecides,
  ...certificates,
  ...manyKeys,
  sharedEntries,
  eachOldItemAwakens,
  partnersOfReplicas,
  ...partC,
  ...partCProperties,
  ...repairUnderLoad,
  ...catchingUp,
  ...laterTrees,
  busyNeighbours,
  steadyStream,
  ...partD,
  ...waitingTransfers,
  ...longDelays,
  ...smallMasses,
];
