import { tr } from '../../base/messages/message';
import { labelOf } from '../locations';
import { related, relatedAll } from '../messages';
import type { Rule } from '../rule';
import { isTiUP } from '../settings';
import { drAutoSyncOf } from './mode';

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
    const without = context.tikv.filter((store) => labelOf(store, key.text) === undefined);
    if (without.length === 0) return;
    const none = without.length === context.tikv.length;
    yield {
      at: key.at,
      severity: none ? 'error' : 'warning',
      template: none ? messages.none : messages.some,
      args: { key: key.text, count: without.length, first: without[0]?.id ?? '' },
      related: none
        ? [related(mode.at, messages.mode)]
        : relatedAll(without, ({ head, id }) =>
            related(head, messages.without, { store: id, key: key.text }),
          ),
    };
  },
};

const messages = {
  unset: tr(
    'dr-auto-sync has no label-key: PD cannot tell the primary site from the DR site, and never leaves sync. Set `label-key`, `primary` and `dr`.',
  ),
  none: tr(
    'No TiKV has the label {key}: PD finds neither a primary nor a DR site, and never leaves sync. Name a label that the stores have.',
  ),
  some: tr(
    '{count} TiKV have no label {key} ({first} is the first): they count for neither site when PD decides on sync and async.',
  ),
  without: tr('{store} has no {key}.'),
  mode: tr('The mode.'),
};
