/** Finds the mistake in the files without which a failure would take no data offline. */

import { afterNamedLoss } from '../answers/judge/losses';
import type { Finding, Fix } from '../base/findings/finding';
import type { Unrendered } from '../base/messages/rendered';
import { LineIndex } from '../base/text/tree/lines';
import { absolute } from '../base/text/tree/place';
import type { Cluster } from '../input/cluster/cluster';
import { describeCluster } from '../model/description/describe';
import { resolveFailure } from '../model/description/failures/failure-domain';
import type { OutageMistake } from '../model/results/simulation/lasting';
import { catalogue } from '../rules/catalogue';
import {
  changesOf,
  type OpenedCluster,
  type Proposal,
  proposalOf,
  withChanges,
} from '../workspace/proposal/proposal';
import type { Workspace } from '../workspace/workspace';
import { clusterErrors, clusterErrorsAndWarnings } from './analyse';

/** The most fixes that are tried. Each reads the cluster anew. */
const maxTrials = 6;

/** Returns true if the finding is on labels, or on the spelling of their settings. */
export function isOnLabels({ code, message }: Finding): boolean {
  // This common finding is about PD and TiDB, and its fix moves no replica.
  if (code === 'labels/zone-unknown') return false;
  return (
    code.startsWith('labels/') ||
    (code.startsWith('config/') && /labels|isolation-level/.test(JSON.stringify(message.args)))
  );
}

/** Returns a finding on labels whose fix lets every Region keep its quorum. `failure` is written as for `--fail`. */
export function* findingOutageMistake(
  failure: string,
  cluster: Cluster,
  workspace: Workspace,
): Generator<undefined, Unrendered<OutageMistake> | undefined> {
  const rules = catalogue.filter(({ code }) => /^(config|labels)\//.test(code));
  // A misspelt setting comes first, because it makes correct labels look wrong.
  const rank = ({ code }: Finding) => (code.startsWith('config/') ? 0 : 1);
  const trials = clusterErrorsAndWarnings(cluster, workspace, undefined, rules)
    .filter(isOnLabels)
    .sort((a, b) => rank(a) - rank(b))
    .flatMap((finding) => finding.fixes.map((fix) => ({ finding, fix })));
  if (trials.length === 0 || !offlineShare(proposalOf(workspace, cluster), failure)) return undefined;
  for (const { finding, fix } of trials.slice(0, maxTrials)) {
    yield;
    const fixed = withFix(fix, cluster, workspace);
    const file = workspace.files.find(({ path }) => path === finding.at.block.path);
    if (file === undefined || fixed === undefined || offlineShare(fixed, failure) !== 0) continue;
    return {
      code: finding.code,
      message: finding.message,
      path: file.path,
      line: new LineIndex(file.parsed.text, file.parsed.whole).position(absolute(finding.at).from).line,
      fix: fix.title,
      errorsLeft: clusterErrors(fixed.cluster, fixed.workspace).length,
    };
  }
  return undefined;
}

/** Returns the cluster after a fix. Unlike in a rule's trial, a fix also counts if it reveals another error. */
export function withFix({ edits }: Fix, cluster: Cluster, workspace: Workspace): Proposal | undefined {
  const unfixed = proposalOf(workspace, cluster);
  const changes = changesOf(unfixed, edits);
  const edited = changes.ok ? withChanges(unfixed, changes.result) : changes;
  return edited.ok ? edited.result : undefined;
}

/** Returns the share of the Regions that lose their quorum, or undefined if the cluster has no such failure. */
function offlineShare({ cluster, plan }: OpenedCluster, failure: string): number | undefined {
  const described = describeCluster(cluster, plan);
  const failed = resolveFailure(described, failure);
  return failed.ok ? afterNamedLoss(described, failed.result)?.quorums.offline : undefined;
}
