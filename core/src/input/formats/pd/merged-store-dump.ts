/** Writes several outputs of `pd-ctl store` as one. */

import { asArray, asObject, type Json, parseJsonValue } from '../../../base/text/json/value';
import type { RunningStore } from '../../cluster/running';
import { readDump } from './dump';
import { jsonStart } from './kind';
import { filteredKey, mergeStoreLists, type StoreList } from './store-lists';

/** Returns the merged list with its JSON. Returns undefined if none of the texts lists a store. */
export function mergedStoreDump(
  texts: readonly string[],
): (StoreList & { readonly text: string }) | undefined {
  const entries = new Map<RunningStore, Json | undefined>();
  const lists = texts.flatMap((text) => {
    const { contents } = readDump('store.json', text);
    return contents?.kind === 'stores' ? { ...contents, text } : [];
  });
  const [first, ...others] = lists;
  if (first === undefined || others.length === 0) return first;
  for (const { stores, text } of lists) {
    const items = asArray(asObject(parseJsonValue(text.slice(jsonStart(text))))?.stores);
    const byId = new Map(items.map((item) => [Number(asObject(asObject(item)?.store)?.id), item]));
    for (const store of stores) entries.set(store, byId.get(store.id));
  }
  const merged = others.reduce<StoreList>(mergeStoreLists, first);
  const stores = merged.stores.map((store) => entries.get(store));
  const json = { ...(merged.isFiltered && { [filteredKey]: true }), count: stores.length, stores };
  return { ...merged, text: `${JSON.stringify(json, undefined, 2)}\n` };
}
