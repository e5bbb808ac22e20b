/** Says which findings mean that a file cannot be deployed, and to which files they do not apply. */

import type { Finding } from '../base/findings/finding';
import type { ParsedFile } from '../base/text/tree/node';
import type { Cluster } from '../input/cluster/cluster';
import { filesWithNodesOf, isIn, manifestsOf } from '../input/cluster/described-in';
import { isAccepted } from '../input/formats/operator/accepted';

/**
 * Matches the codes of the errors for which TiUP or Kubernetes refuses to deploy. Other errors appear when the servers
 * start, or later.
 */
export const refusedCodes = /^(?:yaml|tiup|operator)\//;

/** Returns whether an error keeps a cluster's files from being deployed. Objects that Kubernetes has accepted are deployed. */
export function refusesCluster(finding: Finding, cluster: Cluster): boolean {
  const { code, renderedAt: at = finding.at } = finding;
  if (!refusedCodes.test(code) || !filesWithNodesOf(cluster).includes(at.block.path)) return false;
  const objects = manifestsOf(cluster).filter((object) => isIn(object, at.block.path));
  return code.startsWith('yaml/') || objects.length === 0 || !objects.every(isAccepted);
}

/** The last line of a topology that exists only in memory, in the place of pasted output. */
export const pasteMark = '# Made from pasted output, and never deployed.\n';

/** Returns whether a finding refuses pasted output, as for a masked address. That cluster already runs. */
export function refusesPaste({ code, severity }: Finding, { text }: ParsedFile): boolean {
  return (
    text.endsWith(pasteMark) &&
    (severity === 'error' ? refusedCodes.test(code) : code === 'tiup/blank-address')
  );
}
