/** Derives one set of settings that represents all TiKV stores. */

import { cached, groupBy } from '../../base/collections/maps';
import { remembered } from '../../base/collections/remembered';
import { asMap, entries } from '../../base/text/tree/walk';
import { type Cluster, type Instance, isTiKV } from '../../input/cluster/cluster';
import { type InstanceSettings, instanceSettings } from '../../input/config/instance-settings';

/**
 * Returns the most common value of each setting among the TiKV stores. Ties are broken by value, so the file's order
 * has no effect.
 */
export const typicalStoreSettings = remembered((cluster: Cluster): InstanceSettings => {
  const settingsOf = instanceSettings(cluster, 'tikv');
  const shared = settingsOf(undefined);
  const stores = cluster.instances.filter(isTiKV);
  const individualSettings = stores.filter(hasOwnSettings).map(settingsOf);
  // If most stores have only the shared settings, the shared value is the most common one for every key.
  if (individualSettings.length * 2 < stores.length || individualSettings.length === 0) return shared;
  // One entry for each store, though not in the stores' order: the individual settings, padded with the shared ones.
  const settingsByStore = stores.map((_, index) => individualSettings[index] ?? shared);
  // Turns a lookup of one store's settings into a lookup of the most common value.
  const mostCommon = <Value>(read: (settings: InstanceSettings) => (path: string) => Value) => {
    const representativeCache = new Map<string, InstanceSettings>();
    // Returns the settings of a store that has the most common value at `path`.
    const representativeFor = (path: string) =>
      [...groupBy(settingsByStore, (settings) => String(read(settings)(path)))].sort(
        ([a, groupA], [b, groupB]) => groupB.length - groupA.length || (a < b ? -1 : 1),
      )[0]?.[1][0] ?? shared;
    return (path: string) => read(cached(representativeCache, path, representativeFor))(path);
  };
  return {
    version: shared.version,
    stated: mostCommon(({ stated }) => stated),
    word: mostCommon(({ word }) => word),
    words: mostCommon(({ words }) => words),
    amount: mostCommon(({ amount }) => amount),
  };
});

/**
 * Returns true if an instance's config has a key outside `server`. That section is ignored because it usually holds
 * only labels. This cheap test lets callers skip most instances: a thousand may be checked on every keystroke.
 */
export function hasOwnSettings({ config }: Instance): boolean {
  const map = asMap(config);
  return map !== undefined && entries(map).some(({ key }) => !/^server\b/.test(key.text));
}
