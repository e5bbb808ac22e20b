/** Provides the settings and the bucket policy that TiFlash on S3 needs in a new cluster. */

import type { Layout } from './layout';

export const policyFileName = 'tiflash-s3-policy.json';

const bucket = 'example-tiflash';
const root = 'tidb';

/** Example values for `storage.s3`, for both Write and Compute Nodes. */
export const s3Settings = {
  endpoint: 'https://s3.example.com',
  bucket,
  root: `/${root}`,
} as const;

export function isOnS3({ machines }: Layout): boolean {
  return machines.some(({ tiflash }) => tiflash === 'write');
}

/** Returns the cache size of a Compute Node in bytes. A fifth of the disk is left for logs and for queries that spill. */
export function cacheCapacity({ tiflashDiskBytes = 0 }: Layout): number {
  return Math.floor((0.8 * tiflashDiskBytes) / 1e6) * 1e6;
}

/**
 * Returns an IAM policy for the role of the TiFlash nodes. TiDB's documentation (tiflash-disaggregated-and-s3) lists
 * the calls, except two: pingcap/tiflash, S3Common.cpp, also writes tags and reads the lifecycle rules.
 */
export function bucketPolicy(): string {
  const allow = (Action: readonly string[], path: string) => ({
    Effect: 'Allow',
    Action: Action.map((name) => `s3:${name}`),
    Resource: `arn:aws:s3:::${path}`,
  });
  const Statement = [
    allow(['ListBucket', 'GetLifecycleConfiguration', 'PutLifecycleConfiguration'], bucket),
    allow(
      ['GetObject', 'PutObject', 'DeleteObject', 'GetObjectTagging', 'PutObjectTagging'],
      `${bucket}/${root}/*`,
    ),
  ];
  return `${JSON.stringify({ Version: '2012-10-17', Statement }, null, 2)}\n`;
}
