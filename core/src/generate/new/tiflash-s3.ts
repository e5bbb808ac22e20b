/** Provides the settings and the bucket policy that TiFlash on S3 needs in a new cluster. */

import type { StarterLayout } from './layout';

export const policyFileName = 'tiflash-s3-policy.json';

const bucket = 'example-tiflash';
/** The key prefix under which TiFlash stores its data in the bucket. */
const root = 'tidb';

/** Example values for `storage.s3`, for both Write and Compute Nodes. */
export const s3Settings = {
  endpoint: 'https://s3.example.com',
  bucket,
  root: `/${root}`,
} as const;

export function isOnS3({ machines }: StarterLayout): boolean {
  return machines.some(({ tiflash }) => tiflash === 'write');
}

/**
 * Returns the cache size of a Compute Node in bytes, rounded down to whole MB. A fifth of the disk is left for logs
 * and for queries that spill to disk.
 */
export function cacheCapacity({ tiflashDiskBytes = 0 }: Pick<StarterLayout, 'tiflashDiskBytes'>): number {
  return Math.floor((0.8 * tiflashDiskBytes) / 1e6) * 1e6;
}

/**
 * Returns an IAM policy for the AWS role of the TiFlash nodes. It allows the calls that TiDB's documentation lists
 * (tiflash-disaggregated-and-s3), and two more: TiFlash also writes tags and reads the lifecycle rules
 * (pingcap/tiflash, S3Common.cpp).
 */
export function bucketPolicy(): string {
  const allow = (actions: readonly string[], path: string) => ({
    Effect: 'Allow',
    Action: actions.map((name) => `s3:${name}`),
    Resource: `arn:aws:s3:::${path}`,
  });
  const statements = [
    allow(['ListBucket', 'GetLifecycleConfiguration', 'PutLifecycleConfiguration'], bucket),
    allow(
      ['GetObject', 'PutObject', 'DeleteObject', 'GetObjectTagging', 'PutObjectTagging'],
      `${bucket}/${root}/*`,
    ),
  ];
  return `${JSON.stringify({ Version: '2012-10-17', Statement: statements }, null, 2)}\n`;
}
