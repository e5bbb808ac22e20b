import { tr } from '../../base/messages/message';
import {
  type EffectiveInstance,
  hostOf,
  placeOf,
  sharingHosts,
  textOf,
} from '../../input/formats/tiup/effective';
import { related } from '../messages';
import type { Rule, Violation } from '../rule';
import { onTopology } from './instances';

const messages = {
  mismatch: tr(
    '{host} is {found} here and {other} at the “{section}” entry before: one machine has one platform, and TiUP refuses the file. Set “os” and “arch” alike for all its instances, or leave them out: TiUP asks the machine.',
  ),
  unset: tr('no platform'),
  first: tr('The other entry is here'),
} as const;

export const platformMismatch: Rule = {
  code: 'tiup/platform-mismatch',
  severity: 'error',
  title: tr('Instances of one host with different os or arch'),
  onFragments: true,
  perPlace: ['host'],
  check: onTopology(function* ({ instances }) {
    const before = new Map<string, EffectiveInstance>();
    for (const instance of sharingHosts(instances)) {
      const host = hostOf(instance);
      if (host === '') continue;
      const other = before.get(host);
      before.set(host, instance);
      if (other !== undefined && platformOf(other) !== platformOf(instance)) yield mismatch(instance, other);
    }
  }),
};

function mismatch(instance: EffectiveInstance, other: EffectiveInstance): Violation {
  return {
    at: platformPlace(instance),
    template: messages.mismatch,
    args: {
      host: hostOf(instance),
      section: other.section.name,
      found: shown(instance),
      other: shown(other),
    },
    related: [related(platformPlace(other), messages.first)],
  };
}

function platformOf({ values }: EffectiveInstance): string {
  return `${textOf(values, 'os')}/${textOf(values, 'arch')}`;
}

function shown({ values }: EffectiveInstance) {
  const names = [textOf(values, 'os'), textOf(values, 'arch')].filter((name) => name !== '');
  return names.length === 0 ? { template: messages.unset, args: {} } : names.join('/');
}

function platformPlace(instance: EffectiveInstance) {
  return placeOf(instance, Object.hasOwn(instance.values, 'arch') ? 'arch' : 'os');
}
