/** Runs trials. A trial applies the edits of a fix to copies of a cluster's files, so that a rule can see what the fix does. */

import { once } from '../base/collections/remembered';
import { describeCluster } from '../model/description/describe';
import { rulesWithErrors } from '../rules/catalogue';
import type { EditTrial } from '../rules/context';
import { runRulesOn } from '../rules/run';
import { filesAbout } from '../workspace/files-about';
import { changesOf, type OpenedCluster, type Proposal, withChanges } from '../workspace/proposal/proposal';

/**
 * Returns a function that runs a trial on a proposal, and describes the resulting cluster. That function returns
 * undefined if the edits fail or add an error. `proposalToTry` is called at the first trial.
 */
export function trialOf(proposalToTry: () => Proposal): EditTrial {
  const start = once(proposalToTry);
  const errorsBefore = once(() => new Set(errorsOf(start())));
  return (edits) => {
    const changes = changesOf(start(), edits);
    const edited = changes.ok ? withChanges(start(), changes.result) : changes;
    if (!edited.ok || !errorsOf(edited.result).every((code) => errorsBefore().has(code))) return undefined;
    return describeCluster(edited.result.cluster, edited.result.plan);
  };
}

/** Returns the codes of the errors in a cluster and in its files. */
function errorsOf({ cluster, plan, workspace }: OpenedCluster): string[] {
  const paths = filesAbout(cluster, workspace);
  const files = workspace.files.filter(({ path }) => paths.includes(path));
  const findings = [
    ...files.flatMap(({ read }) => read.findings),
    ...runRulesOn(cluster, { clusters: workspace.clusters, plan }, rulesWithErrors),
  ];
  return [
    ...files.flatMap(({ parsed }) => parsed.problems.map(({ code }) => code)),
    ...findings.flatMap(({ code, severity }) => (severity === 'error' ? [code] : [])),
  ];
}
