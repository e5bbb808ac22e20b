/** Decides for all rules whether a fix is still safe if the cluster's version is unknown. */

import { remembered } from '../base/collections/remembered';
import { isKnownRelease, oldestKnown } from '../base/facts/versions';
import type { Finding, Fix } from '../base/findings/finding';
import { absolute } from '../base/text/tree/place';
import type { Cluster } from '../input/cluster/cluster';

/**
 * Runs one rule and returns its findings. If the version is assumed or unknown, the rule also runs for the oldest known
 * release. A fix then stays safe only if both runs offer it as safe.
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
