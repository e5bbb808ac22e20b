import { tr } from '../../base/messages/message';
import type { MapNode, ScalarNode } from '../../base/text/tree/node';
import { asMap, asScalar, asSequence, find, itemsAt, textAt } from '../../base/text/tree/walk';
import { findPath } from '../../input/formats/keys';
import { configValues } from '../../input/formats/operator/config/config';
import { type Item, itemsOf } from '../../input/formats/operator/validate/component';
import { related } from '../messages';
import type { Rule, Violation } from '../rule';

const keys = ['storage.main.dir', 'storage.latest.dir', 'storage.raft.dir'] as const;

export const dirsVsClaims: Rule = {
  code: 'tiflash/dirs-vs-claims',
  severity: 'warning',
  title: tr('A TiFlash directory without a volume'),
  check: function* (cluster, context) {
    const [first] = context.ofRole('tiflash');
    const component = asMap(first?.node);
    if (cluster.kind !== 'tidbcluster' || first === undefined || component === undefined) return;
    const claims = find(component, 'storageClaims');
    const count = asSequence(claims?.value)?.items.length ?? 0;
    const mounts = [
      ...Array.from({ length: count }, (_, index) => `/data${index}`),
      ...moreMounts(component),
    ];
    yield* unusedClaims(asMap(first.config), itemsOf(component, 'storageClaims'));
    for (const key of keys) {
      for (const dir of directories(asMap(first.config), key)) {
        if (mounts.some((mount) => dir.text === mount || dir.text.startsWith(`${mount}/`))) continue;
        yield {
          at: dir,
          template: tr(
            '{key} has {dir}, but {count} storageClaims are mounted at {mounts}: data outside of them is lost at the next restart of the Pod. Append a claim, or remove the directory.',
          ),
          args: { key, dir: dir.text, count, mounts: mounts.join(', ') },
          related: [related(claims?.key, tr('The volumes.'))],
          topic: 'tiflash/dirs-vs-claims',
        };
      }
    }
  },
};

/** Reports claims that no configured directory uses. Without `storage.main.dir`, TiFlash uses all claims. */
function* unusedClaims(config: MapNode | undefined, claims: readonly Item[]): Iterable<Violation> {
  const [main] = directories(config, 'storage.main.dir');
  if (main === undefined) return;
  const texts = [...configValues(config).values()].flat().map(String);
  for (const { index, head } of claims) {
    const mount = `/data${index}`;
    if (texts.some((text) => text === mount || text.startsWith(`${mount}/`))) continue;
    yield {
      at: head,
      template: tr(
        'No directory in the configuration is on {mount}, where this claim is mounted: the volume stays empty. Add {mount}/db to storage.main.dir, or remove the claim before the first start.',
      ),
      args: { mount },
      related: [related(main, tr('The directories.'))],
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
function moreMounts(component: MapNode): string[] {
  const mounts = itemsAt(component, 'additionalVolumeMounts');
  return mounts.flatMap((mount) => {
    const path = textAt(asMap(mount), 'mountPath');
    return path === undefined || path === '' ? [] : [path.replace(/\/+$/, '')];
  });
}
