import { tr } from '../../base/messages/message';
import { numberOf, placeOf } from '../../input/formats/tiup/effective';
import type { Rule } from '../rule';
import { onEachInstance, writtenScalarAt } from './instances';

export const tikvPort80: Rule = {
  code: 'tiup/tikv-port-80',
  severity: 'error',
  title: tr('A TiKV on port 80'),
  onFragments: true,
  check: onEachInstance(function* (instance) {
    const { section, node, values } = instance;
    if (section.role !== 'tikv' || numberOf(values, 'port') !== 80) return;
    if (writtenScalarAt(node, 'advertise_addr') !== undefined) return;
    yield {
      at: placeOf(instance, 'port'),
      template: tr('TiUP crashes on a TiKV with port 80 and no advertise_addr. Use another port.'),
    };
  }),
};
