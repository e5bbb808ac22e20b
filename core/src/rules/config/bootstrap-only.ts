import { tr } from '../../base/messages/message';
import { allSettingsOf } from '../../input/config/setting';
import { relatedAll } from '../messages';
import type { Rule } from '../rule';
import { eachMap, exampleWith } from './judge';

const bad = `user: tidb
tidb_version: v8.5.7
topology:
${exampleWith('v8.5.7', 'pd:\n  schedule.leader-schedule-limit: 8')
  .split('\n')
  .slice(1)
  .map((line) => (line === '' ? '' : `  ${line}`))
  .join('\n')}`;

export const bootstrapOnly: Rule = {
  code: 'config/bootstrap-only',
  severity: 'information',
  title: tr('PD settings that are read only when the cluster is founded'),
  why: tr(
    'PD keeps schedule, replication, replication-mode and pd-server settings in etcd after its first start and reads them only from there. A change in the topology of a running cluster has no effect: use `pd-ctl config set` or `SET CONFIG pd`. The settings in force may differ from the file.',
  ),
  sources: [
    'tikv/pd: server/config/persist_options.go, Persist and Reload',
    'https://docs.pingcap.com/tidb/stable/pd-configuration-file',
  ],
  liveCheck: 'tiup ctl:v8.5.7 pd -u http://<pd>:2379 config show all',
  example: { bad, good: bad.replace('schedule.leader-schedule-limit: 8', 'log.level: info') },
  check: eachMap(function* (config) {
    if (!config.deployed || config.component !== 'pd') return;
    const kept = allSettingsOf(config).filter(({ key, entry }) => key.persisted && entry.value !== undefined);
    const [first, ...others] = kept;
    if (first === undefined) return;
    yield {
      at: first.entry.pair.key,
      template: tr(
        'PD read {key} when the cluster was founded ({count} settings in all) and keeps it in etcd: to change it, use `pd-ctl config set` or `SET CONFIG pd`, not this file.',
      ),
      args: { key: first.entry.key, count: kept.length },
      related: relatedAll(others, ({ entry }) => entry.pair.key, tr('Kept in etcd too.')),
    };
  }),
};
