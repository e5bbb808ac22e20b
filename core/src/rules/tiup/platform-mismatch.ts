/** Reports instances of one host whose `os` or `arch` differ. */

import { tr } from '../../base/messages/message';
import {
  type EffectiveInstance,
  hostOf,
  instancesSharingHosts,
  placeOf,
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
  varyingArgs: ['host'],
  check: onTopology(function* ({ instances }) {
    const previousByHost = new Map<string, EffectiveInstance>();
    for (const instance of instancesSharingHosts(instances)) {
      const host = hostOf(instance);
      if (host === '') continue;
      const other = previousByHost.get(host);
      previousByHost.set(host, instance);
      if (other !== undefined && platformOf(other) !== platformOf(instance))
        yield mismatchViolation(instance, other);
    }
  }),
};

function mismatchViolation(instance: EffectiveInstance, other: EffectiveInstance): Violation {
  return {
    at: platformPlace(instance),
    template: messages.mismatch,
    args: {
      host: hostOf(instance),
      section: other.section.name,
      found: platformText(instance),
      other: platformText(other),
    },
    related: [related(platformPlace(other), messages.first)],
  };
}

function platformOf({ values }: EffectiveInstance): string {
  return `${textOf(values, 'os')}/${textOf(values, 'arch')}`;
}

function platformText({ values }: EffectiveInstance) {
  const names = [textOf(values, 'os'), textOf(values, 'arch')].filter((name) => name !== '');
  return names.length === 0 ? { template: messages.unset, args: {} } : names.join('/');
}

function platformPlace(instance: EffectiveInstance) {
  return placeOf(instance, Object.hasOwn(instance.values, 'arch') ? 'arch' : 'os');
}
