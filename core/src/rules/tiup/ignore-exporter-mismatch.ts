import { type EffectiveInstance, hostOf, placeOf, sharingHosts } from '../../input/formats/tiup/effective';
import { exampleTopology, serverAt } from '../example';
import { related } from '../messages';
import type { Rule } from '../rule';
import { onTopology } from './instances';

const messages = {
  mismatch: {
    en: '“ignore_exporter” is {value} for this {section} entry and {other} for {owner} on the same host, so TiUP refuses \
the file. Set it alike for all instances of {host}.',
    'zh-cn':
      '此 {section} 条目的“ignore_exporter”为 {value}，而同一主机上的 {owner} 为 {other}，TiUP 会拒绝此文件。请为 {host} 的所有实例设置相同的值。',
  },
  without: {
    en: '{section} has no “ignore_exporter”, which counts as false, and {owner} on the same host sets it to true: TiUP \
refuses the file. Remove it there.',
    'zh-cn':
      '{section} 没有“ignore_exporter”字段（视为 false），而同一主机上的 {owner} 将其设为 true：TiUP 会拒绝此文件。请删除那里的设置。',
  },
  other: { en: 'The other instance of {host}', 'zh-cn': '{host} 的另一个实例' },
} as const;

const topology = (host: string) =>
  exampleTopology({ tikv: [serverAt(host, 'ignore_exporter: true'), '10.0.2.2', '10.0.3.2'] });

/** The exporters run for all instances of a host, or for none. */
export const ignoreExporterMismatch: Rule = {
  code: 'tiup/ignore-exporter-mismatch',
  severity: 'error',
  title: {
    en: 'Instances of one host disagree on ignore_exporter',
    'zh-cn': '同一主机的实例 ignore_exporter 不一致',
  },
  why: {
    en: 'The exporters run once on a host. TiUP refuses the file where its instances disagree on `ignore_exporter`; TiProxy has no such field and counts as false.',
    'zh-cn':
      '每台主机只运行一组 exporter。如果其上实例的 `ignore_exporter` 不一致，TiUP 会拒绝此文件；TiProxy 没有该字段，视为 false。',
  },
  sources: ['pingcap/tiup pkg/cluster/spec/validate.go, validateMonitorAgent'],
  onFragments: true,
  example: { bad: topology('10.0.1.1'), good: topology('10.0.1.2') },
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
