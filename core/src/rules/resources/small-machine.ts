import { advisedShapes, testShapes } from '../../base/facts/hardware';
import { tr } from '../../base/messages/message';
import { printBytes } from '../../base/units/print';
import { leastTiflash, smallStoresOf, smallTiflashOf } from '../../model/capacity/limit/small-stores';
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
    if ((context.plan?.objectives.survive?.unit ?? 'nothing') === 'nothing') return;
    const [tiflash, ...others] = smallTiflashOf(cluster);
    if (tiflash !== undefined) {
      const least = { cores: leastTiflash.cpuCores, memory: printBytes(leastTiflash.memoryBytes) };
      yield {
        at: tiflash.head,
        template: messages.tests,
        args: { store: tiflash.id, count: others.length + 1, ...least },
      };
    }
    const small = smallStoresOf(cluster);
    const [first] = small;
    if (first === undefined) return;
    const { instance, isBelowTests } = first;
    const least = isBelowTests ? testShapes.tikv : advisedShapes.physical.tikv;
    yield {
      at: instance.head,
      template: isBelowTests ? messages.tests : messages.production,
      args: {
        store: instance.id,
        cores: least.cpuCores,
        memory: printBytes(least.memoryBytes),
        count: small.filter((one) => one.isBelowTests === isBelowTests).length,
      },
      ...(!isBelowTests && { severity: 'information' }),
    };
  },
};
