/** Matches the names in a history with the stores of a cluster, and with their zones. */

import { groupBy } from '../../../base/collections/maps';
import type { Day } from '../../../base/units/day';
import type { Interval } from '../../../base/units/quantity';
import type { HistoryDay, PlannedStep } from './history';

/** A TiKV or a TiFlash of the cluster. */
export interface KnownStore {
  readonly component: string;
  /** `HOST:PORT`, or the name of a Pod. */
  readonly address: string;
  readonly ports?: Readonly<Record<string, number>>;
  readonly labels?: Readonly<Record<string, string>>;
  /** The size of its disk, or of its part of one. */
  readonly diskBytes?: number | undefined;
}

/** What is known of the cluster before an import. */
export interface KnownPast {
  readonly days?: readonly HistoryDay[] | undefined;
  /** The stores, without those that are still on order. */
  readonly stores?: readonly KnownStore[] | undefined;
  /** The numbers of TiKV stores that a complete history may have. They differ while some are down or not deployed yet. */
  readonly counts?: readonly number[] | undefined;
  readonly replicas?: number | undefined;
  /** The day of the plan's amount of data. */
  readonly asOf?: Day | undefined;
  /** That amount as the used space of all TiKV, and whether `import` wrote it. */
  readonly amount?: { readonly bytes: Interval; readonly isImported: boolean } | undefined;
  readonly planned?: readonly PlannedStep[] | undefined;
}

export interface Address {
  readonly form: 'ip' | 'pod' | 'host';
  /** The address as it stands in the name, in lower case. */
  readonly text: string;
  readonly host: string;
  readonly port: number | undefined;
}

/** Each pattern captures the host and the port. A name without a port may be any word, so it is no address. */
const addressForms = [
  ['ip', /(?<![\d.])(\d{1,3}(?:\.\d{1,3}){3}|\[[\da-f]*:[\da-f:]+\])(?::(\d+))?/],
  ['pod', /(?<![a-z\d-])([a-z\d][a-z\d-]*-ti(?:kv|flash)-[a-z\d]+)(?:\.[a-z\d.-]*[a-z\d])?(?::(\d+))?/],
  ['host', /(?<![a-z\d.-])([a-z][a-z\d.-]*):(\d{4,5})(?!\d)/],
] as const;

/** Returns the address in the name of a series or of a store. */
export function addressIn(name: string): Address | undefined {
  // The id of an instance has an IPv6 address without brackets.
  const lowerCase = name.toLowerCase().replace(/^([\da-f]*:[\da-f]*:[\da-f:]+)(:\d{4,5})$/, '[$1]$2');
  for (const [form, pattern] of addressForms) {
    const [text, host, port] = pattern.exec(lowerCase) ?? [];
    if (text && host) return { form, text, host, port: port ? Number(port) : undefined };
  }
  return undefined;
}

/** Returns whether a name is that of one store: an address, a Pod, or a numbered store. */
export const namesStore = (name: string) =>
  addressIn(name) !== undefined || /(?:kv|store|node)[-_ ]?\d/i.test(name);

/** The lowest of TiKV's usual ports. A lower one in a name is that of an exporter, which serves the whole machine. */
const minTikvPort = 20_000;

/** Returns whether an address is that of a store. Grafana names a TiKV by its status port, by default 20 above its own. */
export function isAddressOf({ form, host, port }: Address, store: KnownStore): boolean {
  const own = addressIn(store.address);
  if (own?.form !== form) return false;
  if (form === 'pod') return own.host === host;
  const isSameHost = own.host === host || own.host.startsWith(`${host}.`) || host.startsWith(`${own.host}.`);
  if (store.component !== 'tikv') return isSameHost && own.port === port;
  const ports = [own.port, (own.port ?? 0) + 20, store.ports?.status_port ?? 20_180];
  return isSameHost && (port === undefined || port < minTikvPort || ports.includes(port));
}

/** Returns whether an address belongs to the cluster. Pods come and go, so the suffix of their names does not count. */
export function isOfCluster(address: Address, stores: readonly KnownStore[]): boolean {
  const setOf = (pod = '') => pod.slice(0, pod.lastIndexOf('-'));
  return stores.some((store) =>
    address.form === 'pod'
      ? setOf(addressIn(store.address)?.host) === setOf(address.host)
      : isAddressOf(address, store),
  );
}

/** Returns whether a series is that of a TiFlash. PD's panels name one only by its port, which is 3930 by default. */
export function namesTiflash(name: string, stores: readonly KnownStore[]): boolean {
  const address = addressIn(name);
  return (
    /tiflash|:3930\b/i.test(name) ||
    (address !== undefined &&
      stores.some((store) => store.component === 'tiflash' && isAddressOf(address, store)))
  );
}

export const tikvOf = (stores: readonly KnownStore[] = []) =>
  stores.filter(({ component }) => component === 'tikv');

/** The values that one label has on the TiKV, such as their zones. */
export interface KnownLabelValues {
  readonly key: string;
  readonly values: readonly string[];
}

/** Returns the values of each label in lower case. The names of the machines come last, under the key `machine`. */
export function placesOf(stores: readonly KnownStore[]): KnownLabelValues[] {
  const labels = tikvOf(stores).flatMap(({ labels = {}, address }) => {
    const { form, host = '' } = addressIn(address) ?? {};
    return Object.entries({ ...labels, ...(form === 'host' && { machine: host.replace(/\..*/, '') }) });
  });
  return [...groupBy(labels, ([key]) => key)].map(([key, pairs]) => ({
    key,
    values: [...new Set(pairs.map(([, value]) => value.toLowerCase()))].filter(Boolean),
  }));
}

/** Returns the longest of the values that a name has as a whole word. */
export function placeIn(name: string, { values }: KnownLabelValues): string | undefined {
  const wordsOf = (text: string) =>
    ` ${text
      .toLowerCase()
      .replace(/[^a-z\d]+/g, ' ')
      .trim()} `;
  const words = wordsOf(name);
  return values
    .filter(
      (value) =>
        name.toLowerCase().includes(value) && (!/[a-z\d]/.test(value) || words.includes(wordsOf(value))),
    )
    .sort((a, b) => b.length - a.length)[0];
}
