import { tr } from '../../base/messages/message';
import { exampleTopology, serverAt } from '../example';
import { removalFix } from '../messages';
import type { Rule } from '../rule';
import { eachInstance, instancesOf, writtenIn } from './instances';

const topology = (node: string) =>
  exampleTopology({ tikv: [serverAt('10.0.1.1', node, 'numa_cores: 0-15'), '10.0.2.1', '10.0.3.1'] });

export const numaCores: Rule = {
  code: 'tiup/numa-cores',
  severity: 'warning',
  title: tr('numa_cores without numa_node'),
  why: tr(
    'The start script calls `numactl` only if `numa_node` is set. `numa_cores` alone has no effect, and the process runs on all cores of the machine.',
  ),
  sources: [
    'pingcap/tiup: embed/templates/scripts/run_tikv.sh.tpl',
    'https://docs.pingcap.com/tidb/stable/hybrid-deployment-topology',
  ],
  liveCheck: 'taskset -cp <pid>',
  onFragments: true,
  example: { bad: topology(''), good: topology('numa_node: "0"') },
  check: function* (cluster, context) {
    yield* ofInstances(instancesOf(cluster, context));
  },
};

const ofInstances = eachInstance(function* ({ node, values }) {
  const at = writtenIn(node, 'numa_cores');
  if (at === undefined || Object.hasOwn(values, 'numa_node')) return;
  yield {
    at,
    template: tr('numa_cores {cores} has no effect without numa_node. Set numa_node too.'),
    args: { cores: at.text },
    fixes: removalFix(node, 'numa_cores'),
  };
});
