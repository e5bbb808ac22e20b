import { tr } from '../../base/messages/message';
import { allSettingsOf } from '../../input/config/setting';
import { related, relatedAll } from '../messages';
import type { Rule } from '../rule';
import { eachMap } from './judge';

export const bootstrapOnly: Rule = {
  code: 'config/bootstrap-only',
  severity: 'information',
  title: tr('PD settings that are read only when the cluster is founded'),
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
      related: relatedAll(others, ({ entry }) => related(entry.pair.key, tr('Kept in etcd too.'))),
    };
  }),
};
