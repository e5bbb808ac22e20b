/** Finds the failure that shows the consequence of a finding on labels or isolation. */

import type { AfterLoss } from '../../answers/conditions/breaches';
import { afterNamedLoss, judgingLevels, modelsToJudge } from '../../answers/judge/losses';
import type { Finding } from '../../base/findings/finding';
import type { Cluster } from '../../input/cluster/cluster';
import { describeCluster } from '../../model/description/describe';
import { resolveFailure } from '../../model/description/failures/failure-domain';
import { changesOf, proposalOf, withChanges } from '../../workspace/proposal/proposal';
import type { Workspace } from '../../workspace/workspace';

/** The quorum that a finding is about, and what holds too much of it. */
interface Concern {
  readonly quorum: 'regions' | 'pd';
  /** `location` is a level above the machines. `group` has several stores but not all, so that labels could help. */
  readonly of: 'machine' | 'location' | 'group';
}

const hiddenLocations: Concern = { quorum: 'regions', of: 'group' };
const fewLocations: Concern = { quorum: 'regions', of: 'location' };
const sharedMachine: Concern = { quorum: 'regions', of: 'machine' };

/** The findings that say themselves that replicas are not kept apart. Any other must prove it with its fix. */
const concerns: Readonly<Record<string, Concern>> = {
  'k8s/one-node': sharedMachine,
  'labels/isolation-domains': fewLocations,
  'labels/location-labels-on-instance': hiddenLocations,
  'labels/machine-split': sharedMachine,
  'labels/missing-level': hiddenLocations,
  'labels/missing-location-labels': hiddenLocations,
  'labels/shared-for-all': hiddenLocations,
  'labels/shared-machine': sharedMachine,
  'labels/unknown-key': hiddenLocations,
  'labels/unlabelled-stores': hiddenLocations,
  'pd/machine-majority': { quorum: 'pd', of: 'machine' },
  'pd/zone-majority': { quorum: 'pd', of: 'location' },
  'replicas/more-than-domains': fewLocations,
  'replicas/too-few-domains': fewLocations,
};

/** Returns true if the finding is on labels or isolation, or on the spelling of their settings. It judges no loss. */
export function mayCostQuorum({ code, message, fixes }: Finding): boolean {
  if (code in concerns) return true;
  // This common finding is about PD and TiDB, and its fix moves no replica.
  if (code === 'labels/zone-unknown') return false;
  const isOnLabels =
    code.startsWith('labels/') ||
    (code.startsWith('config/') && /labels|isolation-level/.test(JSON.stringify(message.args)));
  return isOnLabels && fixes.length > 0;
}

/**
 * Returns a failure domain whose loss breaks a quorum because of the finding, in the syntax of `--fail`. It prefers a
 * loss that one of the fixes makes harmless, and then the worst. It may place a sample of Regions.
 */
export function* findingLossOf(
  finding: Finding,
  cluster: Cluster,
  workspace: Workspace,
): Generator<void, string | undefined> {
  const models = modelsToJudge(describeCluster(cluster, workspace.plans.get(cluster)), 'sample');
  if (models === undefined) return undefined;
  const [{ levels, byRole }] = models;
  const concern = concerns[finding.code];
  const losesQuorum = ({ service, quorums }: AfterLoss) =>
    concern?.quorum === 'pd' ? service.pd === 'lost' : quorums.offline > 0;
  const fatal = (yield* judgingLevels(models, levels))
    .flatMap(({ level, losses }) => losses.map(({ domains: [domain], after }) => ({ level, domain, after })))
    .filter(({ after }) => losesQuorum(after))
    .sort((a, b) => b.after.quorums.offline - a.after.quorums.offline);
  if (fatal.length === 0) return undefined;
  const unfixed = proposalOf(workspace, cluster);
  for (const { edits } of finding.fixes) {
    // Unlike in a rule's trial, a fix also counts if it reveals another error.
    const changes = changesOf(unfixed, edits);
    const edited = changes.ok ? withChanges(unfixed, changes.result) : changes;
    if (!edited.ok) continue;
    const fixed = describeCluster(edited.result.cluster, edited.result.plan);
    for (const { domain } of fatal) {
      yield;
      const failed = resolveFailure(fixed, domain.path);
      const after = failed.ok ? afterNamedLoss(fixed, failed.result) : undefined;
      if (after !== undefined && !losesQuorum(after)) return domain.path;
    }
  }
  return fatal.find(({ level, domain: { stores } }) => {
    if (concern?.of === 'group') return stores.length > 1 && stores.length < byRole.stores.length;
    return concern?.of === 'machine'
      ? level.isMachine
      : concern !== undefined && !['machine', 'store'].includes(level.level);
  })?.domain.path;
}
