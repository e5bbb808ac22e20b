/** Decides which findings of a scaled-out cluster belong to its scale-out file. */

import { once } from '../base/collections/remembered';
import type { Finding } from '../base/findings/finding';
import { message, tr } from '../base/messages/message';
import type { Place } from '../base/text/tree/node';
import { absolute } from '../base/text/tree/place';
import type { Cluster } from '../input/cluster/cluster';

const inBase = tr('With the new nodes, this is affected too.');

/**
 * Returns the findings in the scale-out file, and those that it causes in the topology that it extends. The latter move to
 * a new node. `findingsOfBase` gives the findings of that topology alone, which its own check reports.
 */
export function scaleOutFindings(
  { path, instances, place }: Cluster,
  findings: readonly Finding[],
  findingsOfBase: () => readonly Finding[],
): Finding[] {
  const isNew = ({ block }: Place) => block.path === path;
  const known = once(() => new Set(findingsOfBase().map(identityOf)));
  return findings.flatMap((finding) => {
    if (isNew(finding.at)) return finding;
    if (known().has(identityOf(finding))) return [];
    const at =
      [...finding.related.map((one) => one.at), ...instances.map(({ head }) => head)].find(isNew) ?? place;
    return {
      ...finding,
      at,
      related: [
        { at: finding.at, message: message(inBase) },
        ...finding.related.filter((one) => one.at !== at),
      ],
      // `check --fix` of a scale-out file must not edit the topology of the running cluster.
      fixes: finding.fixes.map((fix) => (fix.safe ? { ...fix, safe: false } : fix)),
    };
  });
}

function identityOf({ code, severity, at }: Finding): string {
  return `${code} ${severity} ${at.block.path} ${absolute(at).from}`;
}
