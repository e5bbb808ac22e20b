import { atLeast } from '../../base/facts/versions';
import { tr } from '../../base/messages/message';
import { asScalar, find, mapAt } from '../../base/text/tree/walk';
import { parseReadableSize } from '../../base/units/bytes';
import type { Instance } from '../../input/cluster/cluster';
import type { PodSet } from '../../input/cluster/pod-set';
import { findPath } from '../../input/formats/keys';
import { isLocalClass } from '../../input/formats/operator/volume-kind';
import { configKey } from '../../input/schemas/config/catalogue';
import { firstRefusingVersion } from '../../model/sizing/reserve';
import { choiceFix } from '../messages';
import type { Rule } from '../rule';
import { podSetsOf, podSetting } from './pod-sets';

const messages = {
  refuses: tr(
    'TiKV keeps {reserved} free, and this volume has {text}: it refuses to write from the start. Did you mean another unit?',
  ),
  goesDown: tr(
    'This volume has only {text}, and this version of TiKV goes down when its disk is full. Did you mean another unit?',
  ),
};

export const volumeTooSmall: Rule = {
  code: 'k8s/volume-too-small',
  severity: 'warning',
  title: tr('A volume smaller than what TiKV keeps free'),
  onFragments: true,
  check: function* (cluster, context) {
    for (const set of podSetsOf(cluster, 'tikv')) {
      const store = context.tikv.find(({ id }) => set.instances.includes(id));
      const disk = store?.resources.diskBytes;
      const reserved = reservedSpace(set, cluster.version.value);
      const isWithinReserve = disk !== undefined && disk.value <= (parseReadableSize(reserved) ?? 0);
      if (disk?.at === undefined || disk.origin !== 'file' || !isWithinReserve) continue;
      if (isSizeIrrelevant(set, store)) continue;
      const text = disk.at.block.text.slice(disk.at.from, disk.at.to);
      // The likely mistake is `M` or `Mi` in place of `G` or `Gi`.
      const meant = text.replace(/M(i?)/, 'G$1');
      yield {
        at: disk.at,
        template: atLeast(cluster.version.value, firstRefusingVersion) ? messages.refuses : messages.goesDown,
        args: { reserved, text },
        fixes:
          meant === text
            ? []
            : choiceFix(tr('Change it to {meant}'), { meant }, [{ at: disk.at, newText: meant }]),
      };
    }
  },
};

/** Returns the space that TiKV keeps free, as a size such as `5GiB`: the configured value, or else the version's default. */
function reservedSpace({ config }: PodSet, version: string): string {
  const written = asScalar(findPath(config, 'storage.reserve-space')?.value)?.text;
  const defaultValue = configKey('tikv', 'storage.reserve-space')?.defaultIn(version);
  return written ?? String(defaultValue ?? '');
}

/**
 * Returns true if the store's disk size comes from a field that this rule ignores:
 * - `requests.storage` of a local volume, which gets a whole disk or folder whatever it requests.
 * - `limits.storage` of any other volume, because the rule `k8s/storage-limit` reports a limit below the request.
 */
function isSizeIrrelevant(set: PodSet, store: Instance | undefined): boolean {
  const storageClass = podSetting(set, 'storageClassName');
  const limit = find(mapAt(set.pods, 'limits'), 'storage')?.value;
  const isSizeFromLimit = store?.resources.diskBytes?.at === asScalar(limit);
  return isLocalClass(storageClass?.text ?? '') !== isSizeFromLimit;
}
