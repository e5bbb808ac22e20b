import { atLeast } from '../../base/facts/versions';
import { tr } from '../../base/messages/message';
import { pdAndTiDB } from '../example';
import { related } from '../messages';
import type { Rule } from '../rule';
import { isTiUP } from '../settings';

const topology = (version: string) => `# regionwise: version=${version}
${pdAndTiDB}pump_servers:
  - host: 10.0.1.1
`;

export const binlogRemoved: Rule = {
  code: 'tiup/binlog-removed',
  severity: 'error',
  title: tr('TiDB Binlog, which was removed in v8.4'),
  why: tr(
    'TiDB writes no binlog since v8.4, and no Pump or Drainer of that version is published, so TiUP cannot download one. Use TiCDC for replication, and log backup for point-in-time recovery.',
  ),
  sources: [
    'https://docs.pingcap.com/tidb/stable/release-8.4.0',
    'https://docs.pingcap.com/tidb/stable/hardware-and-software-requirements',
  ],
  onFragments: true,
  example: { bad: topology('v8.5.0'), good: topology('v7.5.0') },
  check: function* (cluster) {
    const { value: version, at, origin } = cluster.version;
    if (!isTiUP(cluster) || !atLeast(version, 'v8.4.0')) return;
    const [first, ...others] = cluster.sections.filter(
      ({ name }) => name === 'pump_servers' || name === 'drainer_servers',
    );
    if (first === undefined) return;
    yield {
      at: first.key,
      ...(origin === 'default' ? { severity: 'information' as const } : {}),
      template: tr('{section} need TiDB Binlog, which was removed in v8.4 ({version} here). Use TiCDC.'),
      args: { section: first.name, version },
      related: [
        ...(at === undefined ? [] : [related(at, tr('The version.'))]),
        ...others.map(({ key }) => related(key, tr('So do these.'))),
      ],
    };
  },
};
