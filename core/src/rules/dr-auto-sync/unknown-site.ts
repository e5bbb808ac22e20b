import { tr } from '../../base/messages/message';
import { replaceWord } from '../../edits/label-edits';
import type { Instance } from '../../input/cluster/cluster';
import { labelOf } from '../locations';
import { choiceFix, listed, maxChoices, related, safeFix } from '../messages';
import type { Rule, Violation } from '../rule';
import { isTiUP } from '../settings';
import { type DrSetting, drAutoSyncOf, storesOfSite } from './mode';

/**
 * Checks the settings `primary` and `dr` of DR auto-sync. Each names a site (a data centre) by a label value: with
 * `label-key: zone`, `primary: east` means the stores with `zone=east`. Both must be set, must differ, and must match a
 * store.
 */
export const unknownSite: Rule = {
  code: 'dr-auto-sync/unknown-site',
  severity: 'error',
  title: tr('A primary or DR site without stores'),
  check: function* (cluster, context) {
    const mode = drAutoSyncOf(cluster, context);
    const key = mode?.labelKey;
    if (mode === undefined || key === undefined || !isTiUP(cluster)) return;
    const labelledStores = context.tikv.filter((store) => labelOf(store, key.text) !== undefined);
    if (labelledStores.length === 0) return;
    for (const name of ['primary', 'dr'] as const) {
      const site = mode[name];
      if (site === undefined) yield { at: mode.at, template: messages.unset, args: { name, key: key.text } };
      else if (storesOfSite(labelledStores, key.text, site.text).length === 0)
        yield siteWithoutStores(name, site, key, labelledStores, mode[name === 'dr' ? 'primary' : 'dr']);
    }
    if (mode.primary !== undefined && mode.primary.text === mode.dr?.text) {
      const args = { site: mode.dr.text };
      yield {
        at: mode.dr.at,
        template: messages.same,
        args,
        related: [related(mode.primary.at, messages.primary)],
      };
    }
  },
};

const messages = {
  unset: tr('dr-auto-sync does not say which {key} is `{name}`: PD finds no store in that site. Set it.'),
  noStores: tr(
    '{name} is {site}, but no TiKV has {key}={site}; there are {values}. PD’s comparison is case-sensitive.',
  ),
  same: tr('primary and dr are both {site}: there is no other site to keep in sync.'),
  primary: tr('The primary.'),
  value: tr('A store with {value}.'),
  rename: tr('Write {value}'),
};

function siteWithoutStores(
  name: string,
  site: DrSetting,
  key: DrSetting,
  stores: readonly Instance[],
  otherSite: DrSetting | undefined,
): Violation {
  const labels = stores.flatMap((store) => labelOf(store, key.text) ?? []);
  const values = [...new Set(labels.map(({ value }) => value))];
  const sameExceptCase = values.filter((value) => value.toLowerCase() === site.text.toLowerCase());
  const [meant] = sameExceptCase.length === 1 ? sameExceptCase : [];
  const example = labels.find(({ value }) => value === (meant ?? values[0]));
  return {
    at: site.at,
    template: messages.noStores,
    args: { name, site: site.text, key: key.text, values: listed(values) },
    related:
      example === undefined ? [] : [related(example.valueAt, messages.value, { value: example.value })],
    fixes:
      meant === undefined
        ? values
            .filter((value) => value !== otherSite?.text)
            .slice(0, maxChoices)
            .flatMap((value) =>
              choiceFix(messages.rename, { value }, [replaceWord(site.at, site.text, value)]),
            )
        : safeFix(messages.rename, { value: meant }, [replaceWord(site.at, site.text, meant)]),
  };
}
