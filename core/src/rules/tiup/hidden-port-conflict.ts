import { rememberedEach } from '../../base/collections/remembered';
import { atLeast } from '../../base/facts/versions';
import { tr } from '../../base/messages/message';
import type { Cluster } from '../../input/cluster/cluster';
import {
  type EffectiveInstance,
  hostOf,
  idOf,
  numberOf,
  placeOf,
  textOf,
} from '../../input/formats/tiup/effective';
import { related } from '../messages';
import type { Rule } from '../rule';
import { instancesOf } from './instances';

const ngPort = 12020;

export const hiddenPortConflict: Rule = {
  code: 'tiup/hidden-port-conflict',
  severity: 'error',
  title: tr('A port that conflicts with one that TiUP does not compare'),
  onFragments: true,
  perPlace: ['host'],
  check: function* (cluster, context) {
    const instances = instancesOf(cluster, context);
    const ng = ngOf(cluster, instances);
    const fields = eachInstance(instances, '', suspectFields);
    for (const [index, instance] of instances.entries()) {
      for (const field of fields[index] ?? []) {
        const port = numberOf(instance.values, field);
        const prometheus = port === ngPort && field !== 'ng_port' ? ng.get(hostOf(instance)) : undefined;
        if (!isSsh(instance, port) && prometheus === undefined) continue;
        const at = placeOf(instance, field);
        const args = { port, field, host: hostOf(instance), section: instance.section.name };
        if (prometheus === undefined) yield { at, template: messages.ssh, args };
        else {
          const owner = related(placeOf(prometheus, 'host'), messages.prometheus, { id: idOf(prometheus) });
          yield { at, template: messages.ng, args, related: [owner] };
        }
      }
    }
  },
};

const eachInstance = rememberedEach<EffectiveInstance, readonly string[]>();

/** Returns the instance's port fields whose value is the port of SSH or of ng-monitoring. */
function suspectFields(instance: EffectiveInstance): readonly string[] {
  return instance.section.ports.filter((field) => {
    const port = numberOf(instance.values, field);
    return port === ngPort || (port !== 0 && isSsh(instance, port));
  });
}

/** Returns true for the machine's SSH port. With `manage_host`, that port may be on a jump host, so it is ignored. */
function isSsh({ values }: EffectiveInstance, port: number): boolean {
  return textOf(values, 'manage_host') === '' && numberOf(values, 'ssh_port') === port;
}

/** Returns, by host, each Prometheus that uses port 12020 for ng-monitoring by default. */
function ngOf(cluster: Cluster, instances: readonly EffectiveInstance[]): Map<string, EffectiveInstance> {
  const found = new Map<string, EffectiveInstance>();
  if (!atLeast(cluster.version.value, 'v5.4.0')) return found;
  for (const instance of instances) {
    if (instance.section.component !== 'prometheus' || Object.hasOwn(instance.values, 'ng_port')) continue;
    found.set(hostOf(instance), instance);
  }
  return found;
}

const messages = {
  ssh: tr(
    '{field} {port} of this {section} entry is the SSH port of {host}: the process cannot start. Give it another port.',
  ),
  ng: tr(
    '{field} {port} of this {section} entry is the port that ng-monitoring uses on {host} by default: one of them does not start. Give it another port, or set `ng_port` of Prometheus.',
  ),
  prometheus: tr('Its Prometheus: {id}.'),
};
