#!/usr/bin/env node
// The `netsplit` command. It checks the version of Node before it loads newer syntax.
import { requireNode } from './node-version.mjs';

requireNode();
void import('./launch.mjs').then(({ launch }) => launch());
