/**
 * Compares TiFlash's directories with its volumes on Kubernetes. TiDB Operator mounts the entries of `storageClaims`
 * at `/data0`, `/data1` and so on.
 */

import { tr } from '../../base/messages/message';
import type { MapNode, ScalarNode } from '../../base/text/tree/node';
import { asMap, asScalar, asSequence, find, itemsAt, textAt } from '../../base/text/tree/walk';
import { findPath } from '../../input/formats/keys';
import { configValues } from '../../input/formats/operator/config/config';
import { type Item, itemsOf } from '../../input/formats/operator/validate/component';
import { related } from '../messages';
import type { Rule, Violation } from '../rule';

const directoryKeys = ['storage.main.dir', 'storage.latest.dir', 'storage.raft.dir'] as const;

export const dirsVsClaims: Rule = {
  code: 'tiflash/dirs-vs-claims',
  severity: 'warning',
  title: tr('A TiFlash directory without a volume'),
  check: function* (cluster, context) {
    // All TiFlash Pods have the same specification, so the first stands for all.
    const [firstPod] = context.ofRole('tiflash');
    const tiflashSpec = asMap(firstPod?.node);
    if (cluster.kind !== 'tidbcluster' || firstPod === undefined || tiflashSpec === undefined) return;
    const claims = find(tiflashSpec, 'storageClaims');
    const claimCount = asSequence(claims?.value)?.items.length ?? 0;
    const mounts = [
      ...Array.from({ length: claimCount }, (_, index) => `/data${index}`),
      ...additionalMounts(tiflashSpec),
    ];
    yield* unusedClaims(asMap(firstPod.config), itemsOf(tiflashSpec, 'storageClaims'));
    for (const key of directoryKeys) {
      for (const dir of directories(asMap(firstPod.config), key)) {
        if (mounts.some((mount) => dir.text === mount || dir.text.startsWith(`${mount}/`))) continue;
        yield {
          at: dir,
          template: tr(
            '{key} has {dir}, but {count} storageClaims are mounted at {mounts}: data outside of them is lost at the next restart of the Pod. Append a claim, or remove the directory.',
          ),
          args: { key, dir: dir.text, count: claimCount, mounts: mounts.join(', ') },
          related: [related(claims?.key, tr('The volumes.'))],
          topic: 'tiflash/dirs-vs-claims',
        };
      }
    }
  },
};

/** Reports claims that no configured directory uses. Without `storage.main.dir`, TiFlash uses all claims. */
function* unusedClaims(config: MapNode | undefined, claims: readonly Item[]): Iterable<Violation> {
  const [mainDir] = directories(config, 'storage.main.dir');
  if (mainDir === undefined) return;
  const configTexts = [...configValues(config).values()].flat().map(String);
  for (const { index, head } of claims) {
    const mount = `/data${index}`;
    if (configTexts.some((text) => text === mount || text.startsWith(`${mount}/`))) continue;
    yield {
      at: head,
      template: tr(
        'No directory in the configuration is on {mount}, where this claim is mounted: the volume stays empty. Add {mount}/db to storage.main.dir, or remove the claim before the first start.',
      ),
      args: { mount },
      related: [related(mainDir, tr('The directories.'))],
      topic: 'tiflash/dirs-vs-claims',
    };
  }
}

function directories(config: MapNode | undefined, key: string): ScalarNode[] {
  const items = asSequence(findPath(config, key)?.value)?.items ?? [];
  return items.flatMap((item) => {
    const scalar = asScalar(item);
    return scalar === undefined || scalar.text === '' || scalar.template ? [] : [scalar];
  });
}

/** Returns the mount paths of `additionalVolumeMounts`. */
function additionalMounts(tiflashSpec: MapNode): string[] {
  const mounts = itemsAt(tiflashSpec, 'additionalVolumeMounts');
  return mounts.flatMap((mount) => {
    const path = textAt(asMap(mount), 'mountPath');
    return path === undefined || path === '' ? [] : [path.replace(/\/+$/, '')];
  });
}
