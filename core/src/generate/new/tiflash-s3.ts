/** What TiFlash on S3 needs in a new cluster: its settings, and the policy for its bucket. */

import type { Layout } from './layout';

export const policyFileName = 'tiflash-s3-policy.json';

const bucket = 'example-tiflash';
const root = 'tidb';

/** `storage.s3` of Write and Compute Nodes alike. All are examples. */
export const s3Settings = {
  endpoint: 'https://s3.example.com',
  bucket,
  root: `/${root}`,
} as const;

export function isOnS3({ machines }: Layout): boolean {
  return machines.some(({ tiflash }) => tiflash === 'write');
}

/** Of a Compute Node, in bytes. A fifth of the disk is left for logs and for queries that spill. */
export function cacheCapacity({ tiflashDiskBytes = 0 }: Layout): number {
  return Math.floor((0.8 * tiflashDiskBytes) / 1e6) * 1e6;
}

/**
 * An IAM policy for the role of the TiFlash nodes. TiDB's documentation (tiflash-disaggregated-and-s3) lists the calls.
 * Source of the two that it leaves out: pingcap/tiflash, S3Common.cpp, which writes tags and reads the lifecycle rules.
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
