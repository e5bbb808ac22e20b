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
export const usualStoreSettings = remembered((cluster: Cluster): InstanceSettings => {
  const settingsOf = instanceSettings(cluster, 'tikv');
  const shared = settingsOf(undefined);
  const stores = cluster.instances.filter(isTiKV);
  const own = stores.filter(hasOwnSettings).map(settingsOf);
  if (own.length * 2 < stores.length || own.length === 0) return shared;
  const all = stores.map((_, at) => own[at] ?? shared);
  const most = <Value>(read: (settings: InstanceSettings) => (path: string) => Value) => {
    const speakers = new Map<string, InstanceSettings>();
    const speakerFor = (path: string) =>
      [...groupBy(all, (settings) => String(read(settings)(path)))].sort(
        ([a, some], [b, others]) => others.length - some.length || (a < b ? -1 : 1),
      )[0]?.[1][0] ?? shared;
    return (path: string) => read(cached(speakers, path, speakerFor))(path);
  };
  return {
    version: shared.version,
    stated: most(({ stated }) => stated),
    word: most(({ word }) => word),
    words: most(({ words }) => words),
    amount: most(({ amount }) => amount),
  };
});

/**
 * Returns true if an instance sets more than its labels, which are under `server`. This is a fast path: most
 * instances do not, and a keystroke may check a thousand.
 */
export function hasOwnSettings({ config }: Instance): boolean {
  const map = asMap(config);
  return map !== undefined && entries(map).some(({ key }) => !/^server\b/.test(key.text));
}
