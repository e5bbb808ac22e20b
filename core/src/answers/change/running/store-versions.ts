/**
 * The versions that the stores report. TiUP compares an upgrade only with its own record, and writes that record last,
 * so it does not notice one that broke off. Source: pingcap/tiup, Manager.Upgrade.
 */

import { groupBy } from '../../../base/collections/maps';
import { atLeast, isSameLine, parseVersion } from '../../../base/facts/versions';
import { message, type Template } from '../../../base/messages/message';
import { asMap, find } from '../../../base/text/tree/walk';
import type { Cluster, Instance } from '../../../input/cluster/cluster';
import type { RunningStore } from '../../../input/cluster/running';
import { isDownState } from '../../../input/cluster/shown';
import { textAt } from '../../../input/formats/operator/detect';
import { podsOf } from '../kubectl';
import type { Phase, RefusalKind } from '../runbook';

const downgrade: RefusalKind = {
  reason: {
    en: 'The dump shows {found} on {subject}. For them {to} is a downgrade, and TiDB supports none.',
    'zh-cn': '转储显示 {subject} 已运行 {found}。对它们而言 {to} 属于降级，而 TiDB 不支持降级。',
  },
  instead: {
    en: 'Write {found} or a later version into the new file. That also finishes an upgrade that broke off.',
    'zh-cn': '请在新文件中写入 {found} 或更高版本，这样也会完成中断的升级。',
  },
};

const otherVersion: Template = {
  en: 'The dump shows {found} on {names}, and the files say {stated}. This plan does not change that.',
  'zh-cn': '转储显示 {names} 运行的是 {found}，而文件中为 {stated}。本计划不会改变其版本。',
};

interface Reported {
  readonly id: string;
  readonly instance: Instance;
  readonly store: RunningStore;
  /** The store's version, and the one that today's files give it. */
  readonly found: string;
  readonly stated: string;
}

/** A component or a group may have a version of its own. Undefined for a Pod that the manifests lack. */
function statedVersion(cluster: Cluster, instance: Instance): string | undefined {
  if (cluster.kubernetes === undefined)
    return (
      textAt(asMap(find(asMap(cluster.root), 'component_versions')?.value), instance.role) ||
      cluster.version.value
    );
  const [pods] = podsOf(cluster, [instance]);
  if (pods === undefined) return undefined;
  const tag = /:(v\d[^:/@]*)$/.exec(textAt(pods.set.pods, 'image') ?? '')?.[1];
  return textAt(pods.set.pods, 'version') || tag || textAt(pods.set.spec, 'version') || cluster.version.value;
}

/** The stores whose versions compare with the files', the oldest first. */
function reported(today: Cluster): Reported[] {
  return [...(today.running?.storeOf ?? [])]
    .flatMap(([instance, store]) => {
      const [found, stated = ''] = [`v${store.version?.replace(/^v/, '')}`, statedVersion(today, instance)];
      return store.state !== 'Tombstone' && parseVersion(found) && parseVersion(stated)
        ? [{ id: instance.id, instance, store, found, stated }]
        : [];
    })
    .sort((a, b) => Number(atLeast(a.found, b.found)) - Number(atLeast(b.found, a.found)));
}

/** A TiUP cluster that is halfway to the version of its file still has the old one, so that a plan finishes the upgrade. */
export function withUnfinishedUpgrade(today: Cluster): Cluster {
  if (today.kubernetes !== undefined) return today;
  const stores = reported(today).filter(
    ({ store, stated }) => stated === today.version.value && !isDownState(store.state),
  );
  const hasArrived = ({ found, stated }: Reported) => atLeast(found, stated);
  const [oldest] = stores;
  return oldest === undefined || hasArrived(oldest) || !stores.some(hasArrived)
    ? today
    : { ...today, version: { value: oldest.found, origin: 'state', at: oldest.store.at } };
}

/** The newest store that runs a later line of releases than today's files say. A later patch alone may be a hotfix. */
export function storeAhead(today: Cluster): Reported | undefined {
  return reported(today).findLast(
    ({ found, stated }) => !atLeast(stated, found) && !isSameLine(found, stated),
  );
}

/** Refuses a version that is older than a store's. Names the stores that keep another version than their file's. */
export const storeVersions: Phase = (book) => {
  const { after } = book.difference;
  const stores = reported(book.sides.today.cluster).map((one) => ({
    ...one,
    to: statedVersion(after, one.instance) ?? one.stated,
  }));
  // A downgrade from file to file has a refusal of its own.
  const newer = stores.filter(({ found, stated, to }) => !atLeast(stated, to) && !atLeast(to, found));
  const newest = newer.at(-1);
  if (newest !== undefined) {
    const { found, to } = newest;
    const names = book.names(newer.filter((one) => one.found === found));
    book.refuse(downgrade, names, { found, to }, after.version.at);
  }
  const others = stores.filter(
    ({ found, stated, to }) => to === stated && !(atLeast(found, to) && atLeast(to, found)),
  );
  for (const [found, own] of groupBy(others, (one) => one.found))
    book.risks.push(message(otherVersion, { found, names: book.names(own), stated: own[0].stated }));
};
