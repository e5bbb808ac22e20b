/** Where TiFlash's Write Nodes keep their data. */

import { withoutUrlSecrets } from '../../../base/secrets/patterns/addresses';
import { asMap } from '../../../base/text/tree/walk';
import type { Cluster } from '../../../input/cluster/cluster';
import { sharedConfig } from '../../../input/config/component-maps';
import { valueText } from '../../../input/config/same';
import { findPath } from '../../../input/formats/keys';

export const placeKeys: readonly string[] = ['endpoint', 'bucket', 'root'].map(
  (name) => `storage.s3.${name}`,
);

/** As `HOST/BUCKET/ROOT`: the scheme and spare slashes name no other objects. A place without a bucket is not known. */
function placesOf(cluster: Cluster): string[] {
  return cluster.instances.flatMap(({ tiflashMode, config }) => {
    if (tiflashMode !== 'write') return [];
    const [endpoint = '', bucket, root] = placeKeys.map((key) =>
      valueText((findPath(asMap(config), key) ?? findPath(sharedConfig(cluster, 'tiflash'), key))?.value),
    );
    const host = withoutUrlSecrets(endpoint, '')
      .toLowerCase()
      .replace(/^https?:\/\//, '');
    return bucket ? [host, bucket, root].join('/').split('/').filter(Boolean).join('/') : [];
  });
}

/** A place that holds data today and that no wanted node has, with the one that follows it. */
export function movedPlace(before: Cluster, after: Cluster): { from: string; to: string } | undefined {
  const wanted = placesOf(after);
  const [from, to] = [placesOf(before).find((place) => !wanted.includes(place)), wanted[0]];
  return from === undefined || to === undefined ? undefined : { from, to };
}
