/** Reports nodes with fewer cores or less memory than TiDB's documentation requires, for tests or for production. */

import { advisedShapes } from '../../base/facts/hardware';
import { tr } from '../../base/messages/message';
import { printBytes } from '../../base/units/print';
import {
  leastShapes,
  rolesWithMinimum,
  smallNodesOf,
  smallStoresOf,
} from '../../model/capacity/limit/small-stores';
import type { Rule } from '../rule';

const messages = {
  tests: tr(
    '{store} has less than {cores} cores or {memory} of memory, the least that is documented even for tests (nodes like it: {count}). Use larger machines, or write `objectives.survive: none` for a test cluster.',
  ),
  production: tr(
    '{store} has less than {cores} cores or {memory} of memory, the least that is documented for production (stores like it: {count}).',
  ),
};

export const smallMachine: Rule = {
  code: 'resources/small-machine',
  severity: 'warning',
  title: tr('A node on too small a machine'),
  check: function* (cluster, context) {
    // Skip test clusters. A cluster counts as production only if its plan requires it to survive some failure.
    if ((context.plan?.objectives.survive?.unit ?? 'nothing') === 'nothing') return;
    for (const role of rolesWithMinimum) {
      const belowTests = smallNodesOf(cluster, role);
      const isAdvice = belowTests.length === 0 && role === 'tikv';
      const [first, ...others] = isAdvice
        ? smallStoresOf(cluster).map(({ instance }) => instance)
        : belowTests;
      if (first === undefined) continue;
      const { cpuCores, memoryBytes } = isAdvice ? advisedShapes.physical[role] : leastShapes[role];
      yield {
        at: first.head,
        template: isAdvice ? messages.production : messages.tests,
        args: { store: first.id, cores: cpuCores, memory: printBytes(memoryBytes), count: others.length + 1 },
        ...(isAdvice && { severity: 'information' }),
      };
    }
  },
};
