import { rememberedEach } from '../../base/collections/remembered';
import { tr } from '../../base/messages/message';
import type { Role } from '../../input/cluster/cluster';
import { type EffectiveInstance, hostOf, idOf } from '../../input/formats/tiup/effective';
import { related } from '../messages';
import type { Rule } from '../rule';
import { instancesOf, writtenIn } from './instances';

/** The roles that other machines must be able to reach. */
const reached: ReadonlySet<Role> = new Set(['pd', 'tikv', 'tiflash', 'tidb', 'ticdc']);
/** The fields that make an instance advertise another address than `host`. */
const advertised = ['advertise_addr', 'advertise_client_addr', 'advertise_address'];

export const loopbackHost: Rule = {
  code: 'tiup/loopback-host',
  severity: 'error',
  title: tr('A loopback address in a cluster of several machines'),
  perPlace: [],
  check: function* (cluster, context) {
    const instances = instancesOf(cluster, context);
    const other = instances.find((instance) => hostOf(instance) !== '' && !isLoopback(hostOf(instance)));
    if (other === undefined) return;
    for (const instance of onLoopback(instances)) {
      if (!reached.has(instance.section.role)) continue;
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

const eachInstance = rememberedEach<EffectiveInstance, boolean>();

function onLoopback(instances: readonly EffectiveInstance[]): readonly EffectiveInstance[] {
  const areOn = eachInstance(instances, '', ({ host }) => isLoopback(host));
  return instances.filter((_, at) => areOn[at]);
}

export function isLoopback(host: string): boolean {
  return /^(?:localhost|127(?:\.\d{1,3}){3}|::1|\[::1\])$/i.test(host);
}
