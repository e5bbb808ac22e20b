/** Finds the failure that shows the consequence of a finding on labels or isolation. */

import { type AfterLoss, breachesBeforeRepair } from '../../answers/conditions/breaches';
import { afterNamedLoss, judgingLevels, type LossLevel, modelsToJudge } from '../../answers/judge/losses';
import { harmHeadlines } from '../../answers/survive/harm-headlines';
import { lossName } from '../../answers/survive/outcome';
import type { Finding } from '../../base/findings/finding';
import { type Message, message, tr } from '../../base/messages/message';
import { isOnLabels, withFix } from '../../check/outage-mistake';
import type { Cluster } from '../../input/cluster/cluster';
import { type Description, describeCluster } from '../../model/description/describe';
import { resolveFailure } from '../../model/description/failures/failure-domain';
import { statusMarks } from '../../model/results/outcome';
import { stopsService } from '../../model/results/service';
import type { Workspace } from '../../workspace/workspace';

const messages = {
  harm: tr('{mark} {headline}.'),
  ignored: tr('{mark} So PD ignores your labels. {headline}.'),
};

export interface FindingLoss {
  /** The failure domain, in the syntax of `--fail`. */
  readonly fail: string;
  /** The index of the fix after which the quorum survives that loss. */
  readonly fixIndex?: number;
  /** What the loss does, with its mark. It is absent unless the finding is known to be the cause. */
  readonly harm: Message | undefined;
}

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
export function mayCostQuorum(finding: Finding): boolean {
  return finding.code in concerns || (finding.fixes.length > 0 && isOnLabels(finding));
}

/**
 * Returns a failure domain whose loss breaks a quorum because of the finding. It prefers a
 * loss that one of the fixes makes harmless, and then the worst. It may place a sample of Regions.
 */
export function* findingLossOf(
  finding: Finding,
  cluster: Cluster,
  workspace: Workspace,
): Generator<void, FindingLoss | undefined> {
  const models = modelsToJudge(describeCluster(cluster, workspace.plans.get(cluster)), 'sample');
  if (models === undefined) return undefined;
  const [{ levels, byRole, described }] = models;
  const concern = concerns[finding.code];
  const losesQuorum = ({ service, quorums }: AfterLoss) =>
    concern?.quorum === 'pd' ? service.pd === 'lost' : quorums.offline > 0;
  const fatal = (yield* judgingLevels(models, levels))
    .flatMap((judged) => judged.losses.map(({ domains: [domain], after }) => ({ judged, domain, after })))
    .filter(({ after }) => losesQuorum(after))
    .sort((a, b) => b.after.quorums.offline - a.after.quorums.offline);
  if (fatal.length === 0) return undefined;
  for (const [fixIndex, fix] of finding.fixes.entries()) {
    const edited = withFix(fix, cluster, workspace);
    if (edited === undefined) continue;
    const fixed = describeCluster(edited.cluster, edited.plan);
    const words =
      !usesLabels(cluster) && usesLabels(edited.cluster) && !concern ? messages.ignored : messages.harm;
    for (const { domain, ...loss } of fatal) {
      yield;
      const failed = resolveFailure(fixed, domain.path);
      const after = failed.ok ? afterNamedLoss(fixed, failed.result) : undefined;
      if (after !== undefined && !losesQuorum(after))
        return { fail: domain.path, fixIndex, harm: harmOf(described, loss, concern, words) };
    }
  }
  const loss = fatal.find(({ judged: { level }, domain: { stores } }) => {
    if (concern?.of === 'group') return stores.length > 1 && stores.length < byRole.stores.length;
    return concern?.of === 'machine'
      ? level.isMachine
      : concern !== undefined && !['machine', 'store'].includes(level.level);
  });
  // Labels may not be enough, and with fewer than three replicas no placement is.
  const isCause =
    concern?.quorum === 'pd' || (concern?.of !== 'group' && described.demand.subject.replicas >= 3);
  return loss && { fail: loss.domain.path, harm: isCause ? harmOf(described, loss, concern) : undefined };
}

function usesLabels({ replication }: Cluster): boolean {
  return replication.locationLabels.value.length > 0;
}

/** Returns the headline that `survive` has for the loss of this quorum. */
function harmOf(
  described: Description,
  { judged, after }: { readonly judged: LossLevel; readonly after: AfterLoss },
  concern: Concern | undefined,
  words = messages.harm,
): Message | undefined {
  const breach = breachesBeforeRepair(described, after).find(({ what, cause }) =>
    concern?.quorum === 'pd' ? cause === 'no-majority' : what === 'quorums',
  );
  if (breach === undefined) return undefined;
  const level = lossName(described, judged.level);
  // The same loss may also stop PD or TiDB, which is not the cost of a finding on replicas.
  const harm = breach.cause === 'offline' && stopsService(after.service) ? 'partial' : undefined;
  const [headline] = harmHeadlines(described, breach, after, judged, level, harm);
  return headline && message(words, { mark: statusMarks[breach.status], headline });
}
