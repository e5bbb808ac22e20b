import { rememberedEach } from '../../base/collections/remembered';
import { tr } from '../../base/messages/message';
import { type EffectiveInstance, hostOf, numberOf, textOf } from '../../input/formats/tiup/effective';
import { related } from '../messages';
import type { Rule, Violation } from '../rule';
import { instancesOf, writtenIn } from './instances';
import { isLoopback } from './loopback-host';

export const machineTwoNames: Rule = {
  code: 'tiup/machine-two-names',
  severity: 'warning',
  title: tr('One machine under two names'),
  onFragments: true,
  check: function* (cluster, context) {
    const byAddress = new Map<string, EffectiveInstance>();
    const stated = new Set<string>();
    const instances = instancesOf(cluster, context);
    const addresses = eachInstance(instances, '', reachedAt);
    if (addresses.every((address) => address === undefined)) return;
    for (const [at, instance] of instances.entries()) {
      const [host, address] = [hostOf(instance), addresses[at]];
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

const eachInstance = rememberedEach<EffectiveInstance, string | undefined>();

/** Returns a key for the machine behind an instance. It has the SSH port, since one address may forward to several. */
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
