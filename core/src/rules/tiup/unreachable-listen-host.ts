/** Reports a `listen_host` on which the other machines cannot reach a node. */

import { databaseRoles } from '../../base/facts/hardware';
import type { Role } from '../../base/facts/roles';
import { tr } from '../../base/messages/message';
import type { ScalarNode } from '../../base/text/tree/node';
import { asMap, asScalar, find, mapAt } from '../../base/text/tree/walk';
import type { EffectiveInstance } from '../../input/formats/tiup/effective';
import type { Rule } from '../rule';
import { instancesOf, writtenScalarAt } from './instances';
import { isLoopback } from './loopback-host';

const messages = {
  loopback: tr(
    'With listen_host {address}, the other machines cannot reach {id}. Remove listen_host, or give each instance its own address.',
  ),
  foreign: tr(
    '{address} belongs to one machine, so {id} cannot listen on it. Remove listen_host, or give each instance its own address.',
  ),
};

/** TiDB is left out, because a proxy on its own machine may be its only client. */
const peerRoles: readonly Role[] = ['pd', 'tikv', 'tiflash', 'ticdc'];

export const unreachableListenHost: Rule = {
  code: 'tiup/unreachable-listen-host',
  severity: 'error',
  title: tr('A listen_host that the other machines cannot reach'),
  varyingArgs: ['id'],
  check: function* (cluster, context) {
    const instances = instancesOf(cluster, context);
    const shared = asScalar(find(mapAt(asMap(cluster.root), 'global'), 'listen_host')?.value);
    const reported = new Set<ScalarNode>();
    for (const instance of instances) {
      const at = (instance.values.listen_host && writtenScalarAt(instance.node, 'listen_host')) || shared;
      if (at === undefined || reported.has(at) || !peerRoles.includes(instance.section.role)) continue;
      const address = at.text;
      if (address === instance.host || address === '0.0.0.0') continue;
      const isOtherMachine = (other: EffectiveInstance) =>
        other.machine !== instance.machine && databaseRoles.some((role) => role === other.section.role);
      const isUnreachable = instances.some(
        (other) => isOtherMachine(other) && (isLoopback(address) || other.host === address),
      );
      if (!isUnreachable) continue;
      reported.add(at);
      yield {
        at,
        template: isLoopback(address) ? messages.loopback : messages.foreign,
        args: { address, id: instance.id },
      };
    }
  },
};
