import { tr } from '../../base/messages/message';
import { allSettingsOf } from '../../input/config/setting';
import { related, relatedForFirstFew } from '../messages';
import type { Rule } from '../rule';
import { eachConfigMap } from './setting-checks';

export const bootstrapOnly: Rule = {
  code: 'config/bootstrap-only',
  severity: 'information',
  title: tr('PD settings that are read only when the cluster is bootstrapped'),
  check: eachConfigMap(function* (config) {
    // PD ignores these settings in the file only after deployment, when it has stored them in etcd.
    if (!config.deployed || config.component !== 'pd') return;
    const persistedSettings = allSettingsOf(config).filter(
      ({ key, entry }) => key.persisted && entry.value !== undefined,
    );
    const [first, ...others] = persistedSettings;
    if (first === undefined) return;
    yield {
      at: first.entry.pair.key,
      template: tr(
        'PD read {key} when the cluster was bootstrapped ({count} settings in all) and keeps it in etcd: to change it, use `pd-ctl config set` or `SET CONFIG pd`, not this file.',
      ),
      args: { key: first.entry.key, count: persistedSettings.length },
      related: relatedForFirstFew(others, ({ entry }) => related(entry.pair.key, tr('Kept in etcd too.'))),
    };
  }),
};
