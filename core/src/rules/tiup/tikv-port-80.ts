import { tr } from '../../base/messages/message';
import { numberOf, placeOf } from '../../input/formats/tiup/effective';
import { exampleTopology, serverAt } from '../example';
import type { Rule } from '../rule';
import { eachInstance, instancesOf, writtenIn } from './instances';

const topology = (port: number) =>
  exampleTopology({ tikv: [serverAt('10.0.1.1', `port: ${port}`), '10.0.2.1', '10.0.3.1'] });

export const tikvPort80: Rule = {
  code: 'tiup/tikv-port-80',
  severity: 'error',
  title: tr('A TiKV on port 80'),
  why: tr(
    'TiUP builds the address of a store from its host and port, and treats port 80 as one that was never set: it crashes as soon as it restarts, scales or shows that store.',
  ),
  sources: ['pingcap/tiup: pkg/cluster/spec/tikv.go, addr'],
  onFragments: true,
  example: { bad: topology(80), good: topology(20160) },
  check: function* (cluster, context) {
    yield* ofInstances(instancesOf(cluster, context));
  },
};

const ofInstances = eachInstance(function* (instance) {
  const { section, node, values } = instance;
  if (section.role !== 'tikv' || numberOf(values, 'port') !== 80) return;
  if (writtenIn(node, 'advertise_addr') !== undefined) return;
  yield {
    at: placeOf(instance, 'port'),
    template: tr('TiUP crashes on a TiKV with port 80 and no advertise_addr. Use another port.'),
  };
});
