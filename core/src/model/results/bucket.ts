/** The bucket of TiFlash on S3, as a part of a cluster that can fail. */

/** What `--fail` and a scenario call it. It is also the `id` of its absences. */
export const bucketPath = 's3';

/** Returns whether a failure domain is the bucket. Such a domain has no nodes. */
export function isBucket({ path }: { readonly path: string }): boolean {
  return path === bucketPath;
}

/** Returns whether some of these nodes are Write or Compute Nodes, which keep their data in S3. */
export function hasBucket(nodes: readonly { readonly tiflashMode?: string }[]): boolean {
  return nodes.some(({ tiflashMode }) => tiflashMode === 'write' || tiflashMode === 'compute');
}
