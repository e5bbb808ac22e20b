/** Offers label keys and values, based on the labels of the other stores. */

import { append } from '../../base/collections/maps';
import { compareNatural } from '../../base/collections/natural';
import { rememberedOver } from '../../base/collections/remembered';
import { type Instance, isTiKV, type Label } from '../../input/cluster/cluster';
import { type CursorContext, otherInstances, ownValues } from '../context/context';
import { formatMessage } from '../context/messages';
import { type Offer, stringOffer } from './offer';

/** Returns the label keys with their store counts: those of `location-labels` in order, then the rest by count. */
export function labelKeys(
  context: CursorContext,
): readonly { readonly key: string; readonly stores: number }[] {
  const levels = levelsOf(context);
  const counts = storesByKey(otherInstances(context));
  const others = [...counts].filter(([key]) => !levels.includes(key));
  return [
    ...[...new Set(levels)].map((key) => ({ key, stores: counts.get(key) ?? 0 })),
    ...others.map(([key, stores]) => ({ key, stores })).sort((one, other) => other.stores - one.stores),
  ];
}

const storesByKey = rememberedOver((all: readonly Instance[]): ReadonlyMap<string, number> => {
  const counts = new Map<string, number>();
  for (const { role, labels } of all) {
    if (role !== 'tikv' && role !== 'tiflash') continue;
    for (const { key } of labels) if (key !== '') counts.set(key, (counts.get(key) ?? 0) + 1);
  }
  return counts;
});

/** Returns the keys of `location-labels`, without the empty item that is still being typed. */
export function levelsOf({ cluster }: CursorContext): readonly string[] {
  return (cluster?.replication.locationLabels.value ?? []).filter((key) => key !== '');
}

/** Returns the keys that every TiKV store has. Keys with fewer values come first, because they are coarser. */
export function commonKeys(context: CursorContext): readonly string[] {
  const stores = otherInstances(context).filter(isTiKV);
  const values = new Map<string, string[]>();
  for (const { labels } of stores)
    for (const { key, value } of labels) values.set(key, [...(values.get(key) ?? []), value]);
  return [...values]
    .filter(([key, all]) => key !== '' && all.length === stores.length)
    .sort((one, other) => new Set(one[1]).size - new Set(other[1]).size)
    .map(([key]) => key);
}

/** Offers keys for a map of labels, such as `server.labels`. */
export function labelKeyOffers(context: CursorContext): Offer[] {
  const levels = levelsOf(context);
  return labelKeys(context).map(({ key, stores }) => {
    const level = levels.indexOf(key);
    const detail =
      level < 0
        ? formatMessage('labelOfStores', context.language, { count: stores })
        : formatMessage('levelOf', context.language, { level: level + 1 });
    return { label: key, kind: 'key', text: key, detail };
  });
}

/** Offers the keys that `location-labels` does not list yet. */
export function levelOffers(context: CursorContext): Offer[] {
  const { cursor, text } = context;
  const here = text.slice(cursor.from, cursor.to);
  const written = levelsOf(context).filter((key) => key !== here);
  return labelKeys(context)
    .filter(({ key }) => !written.includes(key))
    .map(({ key, stores }) =>
      stringOffer(key, formatMessage('labelOfStores', context.language, { count: stores })),
    );
}

/** Offers the keys of `location-labels` as values of `isolation-level`, from coarse to fine. */
export function isolationOffers(context: CursorContext): Offer[] {
  return levelsOf(context).map((key, index) =>
    stringOffer(key, formatMessage('levelOf', context.language, { level: index + 1 })),
  );
}

interface Candidate {
  readonly value: string;
  readonly count: number;
  readonly sameHost: boolean;
  /** The most leading address parts that an instance with this value shares with the edited instance. */
  readonly near: number;
  /** The most labels in which an instance with this value agrees with the edited instance. */
  readonly fits: number;
}

/**
 * Offers the values that other instances have for a label. Values from the same machine come first, then values that
 * occur together with the labels in `others`, then values from machines with similar addresses.
 */
export function labelValueOffers(
  context: CursorContext,
  key: string,
  others: ReadonlyMap<string, string>,
): Offer[] {
  const host = ownValues(context).get('host') ?? '';
  const candidates = [...carriers(otherInstances(context), key)].map(([value, all]): Candidate => {
    const most = (of: (peer: Instance) => number) => all.reduce((max, peer) => Math.max(max, of(peer)), 0);
    return {
      value,
      count: all.length,
      sameHost: host !== '' && all.some((peer) => peer.host?.value === host),
      near: host === '' ? 0 : most((peer) => commonParts(host, peer.host?.value ?? '')),
      fits: others.size === 0 ? 0 : most(({ labels }) => agreeing(labels, others, key)),
    };
  });
  const sorted = candidates.sort(
    (one, other) =>
      Number(other.sameHost) - Number(one.sameHost) ||
      other.fits - one.fits ||
      other.near - one.near ||
      other.count - one.count ||
      compareNatural(one.value, other.value),
  );
  return sorted.map(({ value, count, sameHost }) =>
    stringOffer(
      value,
      sameHost
        ? formatMessage('sameHost', context.language, { host })
        : formatMessage('inUse', context.language, { count }),
    ),
  );
}

/** Returns the instances that have a label, grouped by its value. */
const carriers = rememberedOver((all: readonly Instance[], key: string) => {
  const byValue = new Map<string, Instance[]>();
  for (const instance of all) {
    const value = instance.labels.find((label) => label.key === key)?.value ?? '';
    if (value === '') continue;
    append(byValue, value, instance);
  }
  return byValue;
});

function agreeing(labels: readonly Label[], others: ReadonlyMap<string, string>, except: string): number {
  return labels.filter(({ key, value }) => key !== except && others.get(key) === value).length;
}

function commonParts(one: string, other: string): number {
  const [a, b] = [one.split('.'), other.split('.')];
  const differs = a.findIndex((part, index) => part !== b[index]);
  return differs < 0 ? a.length : differs;
}
