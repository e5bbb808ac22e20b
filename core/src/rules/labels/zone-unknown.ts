import { majority } from '../../base/facts/majority';
import { tr } from '../../base/messages/message';
import type { Cluster, Instance } from '../../input/cluster/cluster';
import { isMachineLevel } from '../../input/cluster/level-names';
import { isRegionKey, unnamedZoneSpread } from '../../input/formats/operator/domains';
import { isZoneKey } from '../../input/formats/operator/scheduling';
import { setPlanKey } from '../../input/formats/plan/edit';
import type { Plan } from '../../input/formats/plan/plan';
import { podSetsOf } from '../k8s/pod-sets';
import { choiceFix, listed, related, relatedAll } from '../messages';
import type { Rule, Violation } from '../rule';
import { sectionKey } from '../settings';
import { survivedLevel } from './levels';
import { subnetFix } from './subnet-zones';

export const zoneUnknown: Rule = {
  code: 'labels/zone-unknown',
  severity: 'information',
  title: tr('It is not known where PD or TiDB is'),
  check: function* (cluster, context) {
    yield* unnamedZones(cluster, context.plan);
    const level = survivedLevel(cluster, context);
    // At a machine level, an instance's address already gives its location.
    if (level === undefined || isMachineLevel(level.name)) return;
    const placeOf = (instance: Instance) => context.standing(instance).location[level.index]?.toLowerCase();
    const unknown = [
      ...undecided(context.ofRole('pd'), placeOf, (members) => majority(members) - 1),
      ...undecided(context.ofRole('tidb'), placeOf, () => 0),
    ];
    const [first] = unknown;
    if (first === undefined) return;
    yield {
      at: sectionKey(cluster, first.role),
      template: unknown.every(({ role }) => role === first.role)
        ? messages[first.role === 'pd' ? 'pd' : 'tidb']
        : messages.both,
      args: {
        level: level.name,
        count: unknown.length,
        instances: listed(unknown.map(({ id }) => id)),
      },
      fixes: subnetFix(cluster, context, level.name, unknown),
      related: relatedAll(unknown, ({ head, id }) => related(head, messages.instance, { instance: id })),
    };
  },
};

const messages = {
  unnamed: tr(
    'The plan asks to survive the loss of a zone, but no file names the zones. List them under `sites` in the plan.',
  ),
  listSites: tr('The Nodes are in three zones: list them in the plan'),
  pd: tr(
    'The {level} of {count} PD is unknown, so the loss of a {level} may stop the cluster. Give their hosts labels in the plan: {instances}.',
  ),
  tidb: tr(
    'The {level} of {count} TiDB is unknown, so the loss of a {level} may stop the cluster. Give their hosts labels in the plan: {instances}.',
  ),
  both: tr(
    'The {level} of {count} nodes of PD and TiDB is unknown, so the loss of a {level} may stop the cluster. Give their hosts labels in the plan: {instances}.',
  ),
  instance: tr('{instance}'),
};

/**
 * Returns the instances of unknown location if that location matters: enough instances survive the loss of any known
 * domain, but not if the unknown ones are in it too. `tooFew` returns the most survivors that are not enough.
 */
function undecided(
  instances: readonly Instance[],
  placeOf: (instance: Instance) => string | undefined,
  tooFew: (instances: number) => number,
): readonly Instance[] {
  const unknown: Instance[] = [];
  const counts = new Map<string, number>();
  for (const instance of instances) {
    const place = placeOf(instance);
    if (place === undefined) unknown.push(instance);
    else counts.set(place, (counts.get(place) ?? 0) + 1);
  }
  const most = Math.max(0, ...counts.values());
  const left = instances.length - most;
  const few = tooFew(instances.length);
  return left > few && left - unknown.length <= few ? unknown : [];
}

/** Reports a manifest that must survive the loss of a zone but names no zones. The fix adds `sites` to the plan. */
function unnamedZones(cluster: Cluster, plan: Plan | undefined): Violation[] {
  const levels = cluster.replication.locationLabels.value;
  if (!isZoneKey(cluster.survive?.value ?? '') || !levels.some(isZoneKey)) return [];
  const [spread] = podSetsOf(cluster, 'tikv').flatMap((set) => unnamedZoneSpread(set) ?? []);
  const isPlaced = ({ role, labels }: Instance) =>
    role !== 'tikv' || labels.some(({ key }) => isZoneKey(key));
  if (spread === undefined || cluster.instances.every(isPlaced)) return [];
  const region = levels.some(isRegionKey) ? { region: 'region-1' } : {};
  const sites = ['zone-a', 'zone-b', 'zone-c'].map((zone) => ({ zone, ...region }));
  const fixes = choiceFix(messages.listSites, {}, setPlanKey(cluster.path, plan, 'sites', sites));
  return [{ at: spread.at, template: messages.unnamed, fixes }];
}
