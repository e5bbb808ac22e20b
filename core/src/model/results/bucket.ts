/** Treats the bucket of TiFlash on S3 as a part of a cluster that can fail. */

/** The bucket's name in `--fail` and in a scenario. A simulation's result also uses it in place of a node's id. */
export const bucketPath = 's3';

/** Returns true if a failure domain is the bucket. That domain has no nodes. */
export function isBucket({ path }: { readonly path: string }): boolean {
  return path === bucketPath;
}

/** Returns true if any of these nodes is a TiFlash Write Node or Compute Node. Both kinds keep their data in S3. */
export function hasBucket(nodes: readonly { readonly tiflashMode?: string }[]): boolean {
  return nodes.some(({ tiflashMode }) => tiflashMode === 'write' || tiflashMode === 'compute');
}
