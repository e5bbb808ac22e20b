import { tr } from '../../base/messages/message';
import { replaceWord } from '../../edits/label-edits';
import { labelOf } from '../locations';
import { choiceFix, related, relatedForFirstFew } from '../messages';
import type { Rule } from '../rule';
import { isTiUP } from '../settings';
import { drAutoSyncOf, storesOfSite } from './mode';

/**
 * Reports that `label-key` is unset, or that some stores lack the label it names. DR auto-sync uses this label to
 * assign each store to the primary site or to the disaster recovery (DR) site.
 */
export const labelKey: Rule = {
  code: 'dr-auto-sync/label-key',
  severity: 'error',
  title: tr('DR auto-sync with a label that stores do not have'),
  check: function* (cluster, context) {
    const mode = drAutoSyncOf(cluster, context);
    if (mode === undefined || !isTiUP(cluster) || context.tikv.length === 0) return;
    const { labelKey: key } = mode;
    if (key === undefined) {
      yield { at: mode.at, template: messages.unset };
      return;
    }
    const unlabelledStores = context.tikv.filter((store) => labelOf(store, key.text) === undefined);
    if (unlabelledStores.length === 0) return;
    const areAllUnlabelled = unlabelledStores.length === context.tikv.length;
    yield {
      at: key.at,
      severity: areAllUnlabelled ? 'error' : 'warning',
      template: areAllUnlabelled ? messages.noStoreHasLabel : messages.someLackLabel,
      args: { key: key.text, count: unlabelledStores.length, first: unlabelledStores[0]?.id ?? '' },
      fixes: (areAllUnlabelled ? cluster.replication.locationLabels.value : [])
        .filter((level) => storesOfSite(context.tikv, level, mode.primary?.text ?? '').length > 0)
        .flatMap((value) => choiceFix(messages.rename, { value }, [replaceWord(key.at, key.text, value)])),
      related: areAllUnlabelled
        ? [related(mode.at, messages.mode)]
        : relatedForFirstFew(unlabelledStores, ({ head, id }) =>
            related(head, messages.storeLacksLabel, { store: id, key: key.text }),
          ),
    };
  },
};

const messages = {
  unset: tr(
    'dr-auto-sync has no label-key: PD cannot tell the primary site from the DR site, and never leaves sync. Set `label-key`, `primary` and `dr`.',
  ),
  noStoreHasLabel: tr(
    'No TiKV has the label {key}: PD finds neither a primary nor a DR site, and never leaves sync. Name a label that the stores have.',
  ),
  someLackLabel: tr(
    '{count} TiKV have no label {key} ({first} is the first): they count for neither site when PD decides on sync and async.',
  ),
  storeLacksLabel: tr('{store} has no {key}.'),
  mode: tr('The mode.'),
  rename: tr('Write {value}'),
};
