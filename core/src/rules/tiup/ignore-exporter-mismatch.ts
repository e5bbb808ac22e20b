import { tr } from '../../base/messages/message';
import {
  type EffectiveInstance,
  hostOf,
  instancesSharingHosts,
  placeOf,
} from '../../input/formats/tiup/effective';
import { related } from '../messages';
import type { Rule } from '../rule';
import { onTopology } from './instances';

const messages = {
  mismatch: tr(
    '“ignore_exporter” is {value} for this {section} entry and {other} for {owner} on the same host, so TiUP refuses the file. Set it alike for all instances of {host}.',
  ),
  unsupportedField: tr(
    '{section} has no “ignore_exporter”, which counts as false, and {owner} on the same host sets it to true: TiUP refuses the file. Remove it there.',
  ),
  other: tr('The other instance of {host}'),
} as const;

/**
 * Reports instances of one host that disagree on `ignore_exporter`. TiUP runs its monitoring agents, the exporters,
 * once for the whole host.
 */
export const ignoreExporterMismatch: Rule = {
  code: 'tiup/ignore-exporter-mismatch',
  severity: 'error',
  title: tr('Instances of one host disagree on ignore_exporter'),
  onFragments: true,
  varyingArgs: ['host'],
  check: onTopology(function* ({ instances }) {
    const firstByHost = new Map<string, EffectiveInstance>();
    for (const instance of instancesSharingHosts(instances)) {
      const host = hostOf(instance);
      const other = firstByHost.get(host);
      if (other === undefined) {
        firstByHost.set(host, instance);
        continue;
      }
      const [isIgnoring, isOtherIgnoring] = [ignoresExporter(instance), ignoresExporter(other)];
      if (isIgnoring === isOtherIgnoring) continue;
      const { name, fields } = instance.section;
      const supportsField = fields.some((field) => field.name === 'ignore_exporter');
      yield {
        at: placeOf(instance, 'ignore_exporter'),
        template: supportsField ? messages.mismatch : messages.unsupportedField,
        args: {
          host,
          section: name,
          owner: other.section.name,
          value: `${isIgnoring}`,
          other: `${isOtherIgnoring}`,
        },
        related: [related(placeOf(other, 'ignore_exporter'), messages.other, { host })],
      };
    }
  }),
};

function ignoresExporter({ values }: EffectiveInstance): boolean {
  return values.ignore_exporter === true;
}
