/** Finds the S3 location in which TiFlash's Write Nodes keep their data. */

import { withoutUrlSecrets } from '../../base/secrets/patterns/addresses';
import { asMap } from '../../base/text/tree/walk';
import type { Cluster } from '../../input/cluster/cluster';
import { sharedConfig } from '../../input/config/component-maps';
import { valueText } from '../../input/config/same';
import { findPath } from '../../input/formats/keys';

export const s3LocationKeys: readonly string[] = ['endpoint', 'bucket', 'root'].map(
  (name) => `storage.s3.${name}`,
);

/**
 * Returns each Write Node's location as `HOST/BUCKET/ROOT`, without the scheme and redundant slashes. A node without
 * a bucket is skipped.
 */
function s3LocationsOf(cluster: Cluster): string[] {
  return cluster.instances.flatMap(({ tiflashMode, config }) => {
    if (tiflashMode !== 'write') return [];
    const [endpoint = '', bucket, root] = s3LocationKeys.map((key) =>
      valueText((findPath(asMap(config), key) ?? findPath(sharedConfig(cluster, 'tiflash'), key))?.value),
    );
    const host = withoutUrlSecrets(endpoint, '')
      .toLowerCase()
      .replace(/^https?:\/\//, '');
    return bucket ? [host, bucket, root].join('/').split('/').filter(Boolean).join('/') : [];
  });
}

/** Returns the old and the new S3 location if the change abandons a location that holds data today. */
export function s3LocationMove(before: Cluster, after: Cluster): { from: string; to: string } | undefined {
  const wanted = s3LocationsOf(after);
  const [from, to] = [s3LocationsOf(before).find((location) => !wanted.includes(location)), wanted[0]];
  return from === undefined || to === undefined ? undefined : { from, to };
}
