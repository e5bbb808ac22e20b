/** Reports an instance on a loopback address, such as `127.0.0.1`, that the cluster's other machines must reach. */

import { rememberedEach } from '../../base/collections/remembered';
import { tr } from '../../base/messages/message';
import type { Role } from '../../input/cluster/cluster';
import { isStandIn } from '../../input/cluster/stand-ins';
import { type EffectiveInstance, hostOf, idOf } from '../../input/formats/tiup/effective';
import { related } from '../messages';
import type { Rule } from '../rule';
import { instancesOf, writtenScalarAt } from './instances';

/** The roles that other machines must be able to reach. */
const rolesToReach: ReadonlySet<Role> = new Set(['pd', 'tikv', 'tiflash', 'tidb', 'ticdc']);
/** The fields that make an instance advertise another address than `host`. */
const advertiseFields = ['advertise_addr', 'advertise_client_addr', 'advertise_address'];

export const loopbackHost: Rule = {
  code: 'tiup/loopback-host',
  severity: 'error',
  onFragments: true,
  title: tr('A loopback address in a cluster of several machines'),
  // Join findings only if their messages are identical. (This lists the message arguments that may differ.)
  varyingArgs: [],
  check: function* (cluster, context) {
    const instances = instancesOf(cluster, context);
    const remoteInstance = instances.find(
      (instance) => hostOf(instance) !== '' && !isLoopback(hostOf(instance)) && !isStandIn(hostOf(instance)),
    );
    if (remoteInstance === undefined) return;
    for (const instance of instancesOnLoopback(instances)) {
      if (!rolesToReach.has(instance.section.role)) continue;
      const host = writtenScalarAt(instance.node, 'host');
      if (host === undefined) continue;
      if (advertiseFields.some((field) => writtenScalarAt(instance.node, field) !== undefined)) continue;
      yield {
        at: host,
        template: tr(
          '{host} is a loopback address, so other machines such as {other} cannot reach this {section} entry. Use an address that they can reach.',
        ),
        args: { host: host.text, other: hostOf(remoteInstance), section: instance.section.name },
        related: [
          related(
            writtenScalarAt(remoteInstance.node, 'host') ?? remoteInstance.node,
            tr('Another machine: {id}.'),
            {
              id: idOf(remoteInstance),
            },
          ),
        ],
      };
    }
  },
};

/** Maps a list of instances, and caches the result for each instance. */
const mapCached = rememberedEach<EffectiveInstance, boolean>();

function instancesOnLoopback(instances: readonly EffectiveInstance[]): readonly EffectiveInstance[] {
  // The empty string is an extra cache key, which is not needed here.
  const areOnLoopback = mapCached(instances, '', ({ host }) => isLoopback(host));
  return instances.filter((_, index) => areOnLoopback[index]);
}

export function isLoopback(host: string): boolean {
  return /^(?:localhost|127(?:\.\d{1,3}){3}|::1|\[::1\])$/i.test(host);
}
