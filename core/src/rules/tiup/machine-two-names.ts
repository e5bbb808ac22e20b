/**
 * Reports two `host` values that are the same machine: both are loopback addresses, or both have the same
 * `manage_host` and SSH port.
 */

import { rememberedEach } from '../../base/collections/remembered';
import { tr } from '../../base/messages/message';
import { type EffectiveInstance, hostOf, numberOf, textOf } from '../../input/formats/tiup/effective';
import { related } from '../messages';
import type { Rule, Violation } from '../rule';
import { instancesOf, writtenScalarAt } from './instances';
import { isLoopback } from './loopback-host';

export const machineTwoNames: Rule = {
  code: 'tiup/machine-two-names',
  severity: 'warning',
  title: tr('One machine under two names'),
  onFragments: true,
  check: function* (cluster, context) {
    const firstByMachineKey = new Map<string, EffectiveInstance>();
    const reportedHosts = new Set<string>();
    const instances = instancesOf(cluster, context);
    // Computes the key of each instance, with a cache. The `''` is an extra cache key, which this rule does not need.
    const machineKeys = mapCached(instances, '', machineKeyOf);
    if (machineKeys.every((machineKey) => machineKey === undefined)) return;
    for (const [index, instance] of instances.entries()) {
      const [host, machineKey] = [hostOf(instance), machineKeys[index]];
      if (host === '' || machineKey === undefined || reportedHosts.has(host)) continue;
      const first = firstByMachineKey.get(machineKey);
      if (first === undefined) firstByMachineKey.set(machineKey, instance);
      else if (hostOf(first) !== host) {
        reportedHosts.add(host);
        yield twoNamesViolation(instance, first);
      }
    }
  },
};

const mapCached = rememberedEach<EffectiveInstance, string | undefined>();

/**
 * Returns a key that identifies the instance's machine, or undefined if the machine is known only by its `host`. The
 * key includes the SSH port, because one `manage_host` may forward its ports to several machines.
 */
function machineKeyOf(instance: EffectiveInstance): string | undefined {
  if (isLoopback(hostOf(instance))) return 'loopback';
  const manageHost = textOf(instance.values, 'manage_host');
  return manageHost === '' ? undefined : `${manageHost} ${numberOf(instance.values, 'ssh_port')}`;
}

function twoNamesViolation(instance: EffectiveInstance, first: EffectiveInstance): Violation {
  const at = writtenScalarAt(instance.node, 'host') ?? instance.node;
  const args = { host: hostOf(instance), other: hostOf(first) };
  return {
    at,
    template: tr(
      '{host} and {other} are one machine, but TiUP treats them as two: it does not compare their ports, and sets up the exporters twice. Use one name.',
    ),
    args,
    related: [
      related(writtenScalarAt(first.node, 'host') ?? first.node, tr('The same machine as {other}.'), args),
    ],
  };
}
