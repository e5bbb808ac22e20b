import { tr } from '../../base/messages/message';
import type { Role } from '../../input/cluster/cluster';
import { hostOf, idOf } from '../../input/formats/tiup/effective';
import { exampleTopology } from '../example';
import { related } from '../messages';
import type { Rule } from '../rule';
import { instancesOf, writtenIn } from './instances';

/** Those that other machines must reach. */
const reached: ReadonlySet<Role> = new Set(['pd', 'tikv', 'tiflash', 'tidb', 'ticdc']);
/** With one of these the address that others are told is another. */
const advertised = ['advertise_addr', 'advertise_client_addr', 'advertise_address'];

const topology = (third: string) => exampleTopology({ pd: ['10.0.1.1', '10.0.2.1', third], tikv: [] });

export const loopbackHost: Rule = {
  code: 'tiup/loopback-host',
  severity: 'error',
  title: tr('A loopback address in a cluster of several machines'),
  why: tr(
    '`host` is what an instance tells all others as its address. On another machine `127.0.0.1` is that machine itself: a TiKV there never reaches this PD, and PD never finds that store.',
  ),
  sources: [
    'https://docs.pingcap.com/tidb/stable/tiup-cluster-topology-reference',
    'pingcap/tiup: embed/templates/scripts/run_pd.sh.tpl',
  ],
  liveCheck: "pd-ctl store | jq '.stores[].store.address'",
  example: { bad: topology('127.0.0.1'), good: topology('10.0.3.1') },
  perPlace: [],
  check: function* (cluster, context) {
    const instances = instancesOf(cluster, context);
    const other = instances.find((instance) => hostOf(instance) !== '' && !isLoopback(hostOf(instance)));
    if (other === undefined) return;
    for (const instance of instances) {
      if (!reached.has(instance.section.role) || !isLoopback(hostOf(instance))) continue;
      const host = writtenIn(instance.node, 'host');
      if (host === undefined) continue;
      if (advertised.some((field) => writtenIn(instance.node, field) !== undefined)) continue;
      yield {
        at: host,
        template: tr(
          '{host} is every machine itself, but this cluster has others, {other} among them: they cannot reach this {section} entry. Write the address by which they do.',
        ),
        args: { host: host.text, other: hostOf(other), section: instance.section.name },
        related: [
          related(writtenIn(other.node, 'host') ?? other.node, tr('Another machine: {id}.'), {
            id: idOf(other),
          }),
        ],
      };
    }
  },
};

export function isLoopback(host: string): boolean {
  return /^(?:localhost|127(?:\.\d{1,3}){3}|::1|\[::1\])$/i.test(host);
}
