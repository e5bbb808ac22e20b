/** Reports stores with fewer cores or less memory than TiDB's documentation requires, for tests or for production. */

import { advisedShapes, testShapes } from '../../base/facts/hardware';
import { tr } from '../../base/messages/message';
import { printBytes } from '../../base/units/print';
import { leastShapes, smallNodesOf, smallStoresOf } from '../../model/capacity/limit/small-stores';
import type { Rule } from '../rule';

const messages = {
  tests: tr(
    '{store} has less than {cores} cores or {memory} of memory, the least that is documented even for tests (stores like it: {count}). Use larger machines, or write `objectives.survive: none` for a test cluster.',
  ),
  production: tr(
    '{store} has less than {cores} cores or {memory} of memory, the least that is documented for production (stores like it: {count}).',
  ),
};

export const smallMachine: Rule = {
  code: 'resources/small-machine',
  severity: 'warning',
  title: tr('A store on too small a machine'),
  check: function* (cluster, context) {
    // Skip test clusters. A cluster counts as production only if its plan requires it to survive some failure.
    if ((context.plan?.objectives.survive?.unit ?? 'nothing') === 'nothing') return;
    const [smallTiflash, ...others] = smallNodesOf(cluster, 'tiflash');
    if (smallTiflash !== undefined) {
      const minimum = {
        cores: leastShapes.tiflash.cpuCores,
        memory: printBytes(leastShapes.tiflash.memoryBytes),
      };
      yield {
        at: smallTiflash.head,
        template: messages.tests,
        args: { store: smallTiflash.id, count: others.length + 1, ...minimum },
      };
    }
    const smallStores = smallStoresOf(cluster);
    const [first] = smallStores;
    if (first === undefined) return;
    const { instance, isBelowTestMinimum } = first;
    const minimum = isBelowTestMinimum ? testShapes.tikv : advisedShapes.physical.tikv;
    yield {
      at: instance.head,
      template: isBelowTestMinimum ? messages.tests : messages.production,
      args: {
        store: instance.id,
        cores: minimum.cpuCores,
        memory: printBytes(minimum.memoryBytes),
        count: smallStores.filter((one) => one.isBelowTestMinimum === isBelowTestMinimum).length,
      },
      ...(!isBelowTestMinimum && { severity: 'information' }),
    };
  },
};
