import { tr } from '../../base/messages/message';
import { type EffectiveInstance, hostOf, placeOf, sharingHosts } from '../../input/formats/tiup/effective';
import { related } from '../messages';
import type { Rule } from '../rule';
import { onTopology } from './instances';

const messages = {
  mismatch: tr(
    '“ignore_exporter” is {value} for this {section} entry and {other} for {owner} on the same host, so TiUP refuses the file. Set it alike for all instances of {host}.',
  ),
  without: tr(
    '{section} has no “ignore_exporter”, which counts as false, and {owner} on the same host sets it to true: TiUP refuses the file. Remove it there.',
  ),
  other: tr('The other instance of {host}'),
} as const;

/** Reports instances that disagree, because the exporters run for all instances of a host or for none. */
export const ignoreExporterMismatch: Rule = {
  code: 'tiup/ignore-exporter-mismatch',
  severity: 'error',
  title: tr('Instances of one host disagree on ignore_exporter'),
  onFragments: true,
  perPlace: ['host'],
  check: onTopology(function* ({ instances }) {
    const first = new Map<string, EffectiveInstance>();
    for (const instance of sharingHosts(instances)) {
      const host = hostOf(instance);
      const other = first.get(host);
      if (other === undefined) {
        first.set(host, instance);
        continue;
      }
      const [value, before] = [ignores(instance), ignores(other)];
      if (value === before) continue;
      const { name, fields } = instance.section;
      const known = fields.some((field) => field.name === 'ignore_exporter');
      yield {
        at: placeOf(instance, 'ignore_exporter'),
        template: known ? messages.mismatch : messages.without,
        args: { host, section: name, owner: other.section.name, value: `${value}`, other: `${before}` },
        related: [related(placeOf(other, 'ignore_exporter'), messages.other, { host })],
      };
    }
  }),
};

function ignores({ values }: EffectiveInstance): boolean {
  return values.ignore_exporter === true;
}
