import { tr } from '../../base/messages/message';
import { type EffectiveInstance, hostOf, numberOf, textOf } from '../../input/formats/tiup/effective';
import { exampleTopology, serverAt } from '../example';
import { related } from '../messages';
import type { Rule, Violation } from '../rule';
import { instancesOf, writtenIn } from './instances';
import { isLoopback } from './loopback-host';

const topology = (second: string) =>
  exampleTopology({
    tidb: [
      serverAt('10.0.1.1', 'manage_host: 192.168.0.1'),
      serverAt(
        second,
        'manage_host: 192.168.0.1',
        'port: 4001',
        'status_port: 10081',
        'deploy_dir: /deploy/tidb-4001',
      ),
    ],
    tikv: [],
  });

export const machineTwoNames: Rule = {
  code: 'tiup/machine-two-names',
  severity: 'warning',
  title: tr('One machine under two names'),
  why: tr(
    'TiUP compares hosts as text. Under two names the instances of one machine pass for those of two: clashes of ports are not seen, the exporters are set up twice on the same ports, and so are labels and quorums that look spread and are not.',
  ),
  sources: [
    'pingcap/tiup: pkg/cluster/spec/validate.go, portConflictsDetect',
    'https://docs.pingcap.com/tidb/stable/tiup-cluster-topology-reference',
  ],
  liveCheck: 'tiup cluster exec <cluster> --command "cat /etc/machine-id"',
  onFragments: true,
  example: { bad: topology('tidb-1.example.com'), good: topology('10.0.1.1') },
  check: function* (cluster, context) {
    const byAddress = new Map<string, EffectiveInstance>();
    const stated = new Set<string>();
    for (const instance of instancesOf(cluster, context)) {
      const host = hostOf(instance);
      const address = reachedAt(instance);
      if (host === '' || address === undefined || stated.has(host)) continue;
      const first = byAddress.get(address);
      if (first === undefined) byAddress.set(address, instance);
      else if (hostOf(first) !== host) {
        stated.add(host);
        yield twoNames(instance, first);
      }
    }
  },
};

/** The port counts as well: behind one address there may be several machines, each forwarded to. */
function reachedAt(instance: EffectiveInstance): string | undefined {
  if (isLoopback(hostOf(instance))) return 'loopback';
  const manage = textOf(instance.values, 'manage_host');
  return manage === '' ? undefined : `${manage} ${numberOf(instance.values, 'ssh_port')}`;
}

function twoNames(instance: EffectiveInstance, first: EffectiveInstance): Violation {
  const at = writtenIn(instance.node, 'host') ?? instance.node;
  const args = { host: hostOf(instance), other: hostOf(first) };
  return {
    at,
    template: tr(
      '{host} and {other} are one machine, but TiUP treats them as two: it does not compare their ports, and sets up the exporters twice. Use one name.',
    ),
    args,
    related: [related(writtenIn(first.node, 'host') ?? first.node, tr('The same machine as {other}.'), args)],
  };
}
