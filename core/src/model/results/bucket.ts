/** Models the S3 bucket in which TiFlash keeps its data. The bucket can fail like any other part of a cluster. */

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
