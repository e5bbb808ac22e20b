/** Decides for all rules whether a fix is still safe if the cluster's version is unknown. */

import { remembered } from '../base/collections/remembered';
import { isKnownRelease, oldestKnown } from '../base/facts/versions';
import type { Finding, Fix } from '../base/findings/finding';
import { absolute } from '../base/text/tree/place';
import type { Cluster } from '../input/cluster/cluster';

/**
 * Returns one rule's findings. If the version is assumed or unknown, the rule runs again for the oldest known
 * release. A safe fix that is not offered for that release depends on the version, so it is no longer marked as safe.
 */
export function withVersionCheckedFixes(
  cluster: Cluster,
  runRule: (cluster: Cluster) => Finding[],
): Finding[] {
  const findings = runRule(cluster);
  const { origin, value } = cluster.version;
  if (!findings.some(({ fixes }) => fixes.some(({ safe }) => safe))) return findings;
  if (origin !== 'default' && isKnownRelease(value)) return findings;
  const safeInOldest = new Set(
    runRule(asOldest(cluster)).flatMap(({ fixes }) => fixes.filter(({ safe }) => safe).map(editsKey)),
  );
  const dependsOnVersion = (fix: Fix) => fix.safe && !safeInOldest.has(editsKey(fix));
  return findings.map((finding) =>
    finding.fixes.some(dependsOnVersion)
      ? {
          ...finding,
          fixes: finding.fixes.map((fix) => (dependsOnVersion(fix) ? { ...fix, safe: false } : fix)),
        }
      : finding,
  );
}

const asOldest = remembered(
  (cluster: Cluster): Cluster => ({ ...cluster, version: { ...cluster.version, value: oldestKnown } }),
);

/** Returns a text that is equal for fixes with equal edits. */
function editsKey({ edits }: Fix): string {
  return JSON.stringify(edits.map(({ at, newText }) => [at.block.path, absolute(at), newText]));
}
