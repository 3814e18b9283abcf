// The types of `service.ts`. They stand apart because that file imports the explanations of stalls, which need them too.

import type { Cluster, Operation } from '@netsplit/harness';
import type { PrimaryBackup } from '../contract.ts';

/** A cluster of this lab. */
export type Service = Cluster<PrimaryBackup>;

/** A command that a client was asked to perform. */
export type Asked = Operation<PrimaryBackup>;
