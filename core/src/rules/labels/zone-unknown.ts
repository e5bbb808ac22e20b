import { majority } from '../../base/facts/majority';
import { tr } from '../../base/messages/message';
import type { Cluster, Instance } from '../../input/cluster/cluster';
import { isMachineLevel } from '../../input/cluster/level-names';
import { isRegionKey, unnamedZoneSpread } from '../../input/formats/operator/domains';
import { unnamedZones } from '../../input/formats/operator/pod-outcomes';
import { isZoneKey } from '../../input/formats/operator/scheduling';
import { setPlanKey } from '../../input/formats/plan/edit';
import type { Plan } from '../../input/formats/plan/plan';
import { podSetsOf } from '../k8s/pod-sets';
import { choiceFix, listed, related, relatedForFirstFew } from '../messages';
import type { Rule, Violation } from '../rule';
import { sectionKey } from '../settings';
import { survivedLevel } from './levels';
import { subnetFix } from './subnet-zones';

/**
 * Reports PD and TiDB instances whose unknown location decides whether the cluster survives the loss of a domain. For
 * example, the stores survive the loss of a zone, but all PD members might be in that zone.
 */
export const zoneUnknown: Rule = {
  code: 'labels/zone-unknown',
  severity: 'information',
  title: tr('It is not known where PD or TiDB is'),
  check: function* (cluster, context) {
    yield* checkUnnamedZones(cluster, context.plan);
    const level = survivedLevel(cluster, context);
    // At a machine level, an instance's address already gives its location.
    if (level === undefined || isMachineLevel(level.name)) return;
    const domainOf = (instance: Instance) =>
      context.locationOf(instance).location[level.index]?.toLowerCase();
    // PD needs a majority of its members, and TiDB needs one server.
    const unlocated = [
      ...unlocatedIfDecisive(context.ofRole('pd'), domainOf, (members) => majority(members) - 1),
      ...unlocatedIfDecisive(context.ofRole('tidb'), domainOf, () => 0),
    ];
    const [first] = unlocated;
    if (first === undefined) return;
    yield {
      at: sectionKey(cluster, first.role),
      template: unlocated.every(({ role }) => role === first.role)
        ? messages[first.role === 'pd' ? 'pd' : 'tidb']
        : messages.both,
      args: {
        level: level.name,
        count: unlocated.length,
        instances: listed(unlocated.map(({ id }) => id)),
      },
      fixes: subnetFix(cluster, context, level.name, unlocated),
      // The question about a role places all its machines anew, so it must not be asked if some have a location.
      unknownPlace: context.ofRole(first.role).some(domainOf)
        ? { level: level.name, machine: first.host?.value }
        : { level: level.name, role: first.role === 'pd' ? 'pd' : 'tidb' },
      related: relatedForFirstFew(unlocated, ({ head, id }) =>
        related(head, messages.instance, { instance: id }),
      ),
    };
  },
};

const messages = {
  unnamedZones: tr(
    'The plan file asks to survive the loss of a zone, but no file names the zones. List them under `sites` in the plan file.',
  ),
  listSites: tr('The Nodes are in three zones: list them in the plan file'),
  pd: tr(
    'The {level} of {count} PD is unknown, so the loss of a {level} may stop the cluster. Give their hosts labels in the plan file: {instances}.',
  ),
  tidb: tr(
    'The {level} of {count} TiDB is unknown, so the loss of a {level} may stop the cluster. Give their hosts labels in the plan file: {instances}.',
  ),
  both: tr(
    'The {level} of {count} nodes of PD and TiDB is unknown, so the loss of a {level} may stop the cluster. Give their hosts labels in the plan file: {instances}.',
  ),
  instance: tr('{instance}'),
};

/**
 * Returns the instances of unknown location if their location is decisive, and otherwise none. It is decisive if both
 * of these hold for the loss of the largest domain:
 * - Enough instances survive if the unlocated instances are outside that domain.
 * - Too few survive if the unlocated instances are inside it.
 *
 * `maxInsufficient` says how many survivors are still too few, such as 1 for 3 PD members.
 */
function unlocatedIfDecisive(
  instances: readonly Instance[],
  domainOf: (instance: Instance) => string | undefined,
  maxInsufficient: (instances: number) => number,
): readonly Instance[] {
  const unlocated: Instance[] = [];
  const counts = new Map<string, number>();
  for (const instance of instances) {
    const domain = domainOf(instance);
    if (domain === undefined) unlocated.push(instance);
    else counts.set(domain, (counts.get(domain) ?? 0) + 1);
  }
  const largestDomainSize = Math.max(0, ...counts.values());
  const survivors = instances.length - largestDomainSize;
  const insufficientCount = maxInsufficient(instances.length);
  return survivors > insufficientCount && survivors - unlocated.length <= insufficientCount ? unlocated : [];
}

/** Reports a manifest that must survive the loss of a zone but names no zones. The fix adds `sites` to the plan. */
function checkUnnamedZones(cluster: Cluster, plan: Plan | undefined): Violation[] {
  const levels = cluster.replication.locationLabels.value;
  if (!isZoneKey(cluster.survive?.value ?? '') || !levels.some(isZoneKey)) return [];
  const [spread] = podSetsOf(cluster, 'tikv').flatMap((set) => unnamedZoneSpread(set) ?? []);
  const hasZoneIfStore = ({ role, labels }: Instance) =>
    role !== 'tikv' || labels.some(({ key }) => isZoneKey(key));
  if (spread === undefined || cluster.instances.every(hasZoneIfStore)) return [];
  const region = levels.some(isRegionKey) ? { region: 'region-1' } : {};
  const sites = unnamedZones.map((zone) => ({ zone, ...region }));
  const fixes = choiceFix(messages.listSites, {}, setPlanKey(cluster.path, plan, 'sites', sites));
  return [{ at: spread.at, template: messages.unnamedZones, fixes }];
}
