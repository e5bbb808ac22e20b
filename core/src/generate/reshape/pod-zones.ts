/** The edit `layout three-zones`, for Kubernetes: the Pods are spread over three zones, and PD learns of them. */

import { tr } from '../../base/messages/message';
import type { Result } from '../../base/result';
import { refused } from '../../base/result';
import { insertItem, setPath } from '../../base/text/edit/edit';
import { flowText } from '../../base/text/edit/render';
import type { Edit, MapNode } from '../../base/text/tree/node';
import { asSequence, find, itemsAt } from '../../base/text/tree/walk';
import { setReplication } from '../../edits/set-replication';
import { hostnameKey } from '../../engines/scheduler/model';
import { isMachineLevel } from '../../input/cluster/level-names';
import type { PodSet } from '../../input/cluster/pod-set';
import { namedZonesOf } from '../../input/formats/operator/domains';
import { unnamedZones, zoneKey } from '../../input/formats/operator/pod-outcomes';
import { isZoneKey, isZoneSpread } from '../../input/formats/operator/scheduling';
import { instancesOf } from '../../model/sizing/components';
import { editNote } from '../../workspace/proposal/note';
import type { Proposal } from '../../workspace/proposal/proposal';
import { defaultCopies } from '../new/wishes';
import { withOrderedNodes } from './layout';
import { adding, times } from './machines';
import { settingReplicas } from './replicas';
import { changed, type EditStep, inTurn } from './steps';

const messages = {
  bound: tr('The manifests bind the Pods to {count} zones by name. Change those names by hand.'),
  examples: tr('The zones get example names under `sites` in the plan file. Replace them with yours.'),
  unnamed: tr(
    'The Pods are already spread by zone. Name the zones of your Nodes under `sites` in the plan file.',
  ),
  stay: tr(
    'A running Pod stays in the zone of its volume. So the figures hold only after the change plan has replaced the Pods that must move.',
  ),
};

export function podZones(proposal: Proposal): Result<Proposal> {
  const { cluster, plan } = proposal;
  const sets = cluster.kubernetes?.podSets ?? [];
  const ofStores = namedZonesOf(sets.filter(({ role }) => role === 'tikv'));
  const bound = ofStores.length > 0 ? ofStores : namedZonesOf(sets);
  if (bound.length > 0 && bound.length !== unnamedZones.length)
    return refused(messages.bound, { count: bound.length });
  const ofPods = cluster.instances
    .flatMap(({ labels, plannedDomains = [] }) => [...labels, ...plannedDomains])
    .flatMap(({ key, value }) => (isZoneKey(key) ? value : []));
  const planned = plan?.sites ?? [];
  // A Pod that is bound to a zone without Nodes stays Pending, so an example is the last choice.
  const known = [...new Set([...bound, ...planned.map(({ zone }) => zone), ...ofPods])];
  const zones = [...new Set([...known, ...unnamedZones])].slice(0, unnamedZones.length);
  const sites = zones.map((zone) => {
    const region = planned.find((site) => site.zone === zone)?.region;
    return { zone, ...(region && { region }) };
  });
  const key = sets.find(({ scheduling }) => scheduling.zones?.key)?.scheduling.zones?.key ?? zoneKey;
  const isSpread = ({ scheduling: { spread, zones } }: PodSet) =>
    spread.some(isZoneSpread) || zones?.even === true;
  const unspread = sets.filter((set) => !isSpread(set));
  const isV2 = cluster.kind === 'operator-v2';
  // A spread constraint names no zones, so the plan has to. A policy of TiDB Operator v2 names them itself.
  // If the Pods are spread already, examples would only make the zones look confirmed.
  const lacksOnlyNames = known.length === 0 && unspread.length === 0;
  const needsSites =
    bound.length === 0
      ? planned.length !== sites.length && !lacksOnlyNames
      : planned.length === 0 && sets.some((set) => !set.scheduling.zones && (!isV2 || isSpread(set)));
  // In a TidbCluster, a component's own constraints replace those of the cluster.
  const maps = new Set(
    unspread.map(({ pods, spec }) => (itemsAt(pods, constraintsKey).length > 0 ? pods : spec)),
  );
  // A group that is confined to some zones is spread over those.
  const zonesOf = (set: PodSet) => (set.scheduling.zones ? namedZonesOf([set]) : zones);
  const spreading: EditStep = (one) =>
    changed(one, {
      edits: isV2
        ? unspread.flatMap((set) => policyEdits(set.spec, key, zonesOf(set)))
        : [...maps].flatMap((map) => constraintEdits(map, key)),
      entries: needsSites ? [{ path: ['sites'], yaml: flowText(sites) }] : [],
      notes: [
        ...(known.length < sites.length
          ? [editNote('file-step', lacksOnlyNames ? messages.unnamed : messages.examples)]
          : []),
        ...(unspread.length > 0 && !plan?.isUndeployed ? [editNote('assumption', messages.stay)] : []),
      ],
    });
  const copies = Math.max(defaultCopies, cluster.replication.maxReplicas.value);
  const countOf = (component: 'tikv' | 'pd' | 'tidb') => instancesOf(cluster, component).length;
  const stores = sites.length * Math.ceil(Math.max(copies, countOf('tikv')) / sites.length);
  const added = [
    ...times(stores - countOf('tikv'), 'tikv'),
    ...times(countOf('pd') && defaultCopies - countOf('pd'), 'pd'),
    ...times(countOf('tidb') && 2 - countOf('tidb'), 'tidb'),
  ];
  return inTurn(
    spreading,
    withZoneLevel(key),
    settingReplicas(copies),
    adding(added),
    withOrderedNodes,
  )(proposal);
}

const constraintsKey = 'topologySpreadConstraints';

/** Returns the edits that spread the Pods of a TidbCluster or of one of its components by zone. */
function constraintEdits(map: MapNode, key: string): readonly Edit[] {
  const list = asSequence(find(map, constraintsKey)?.value);
  return list?.items.length
    ? insertItem(list, { topologyKey: key })
    : setPath(map, [constraintsKey], [{ topologyKey: key }, { topologyKey: hostnameKey }]);
}

/** Returns the edits that spread a group of TiDB Operator v2 over the zones. */
function policyEdits(spec: MapNode, key: string, zones: readonly string[]): readonly Edit[] {
  const topologies = zones.map((zone) => ({ topology: { [key]: zone } }));
  return setPath(spec, ['schedulePolicies'], [{ type: 'EvenlySpread', evenlySpread: { topologies } }]);
}

/** Returns the step that adds the zone and the Node to PD's location labels, if they lack a zone. */
function withZoneLevel(key: string): EditStep {
  return (proposal) => {
    const { cluster } = proposal;
    const levels = cluster.replication.locationLabels.value;
    const wanted = [key, ...levels, ...(levels.some(isMachineLevel) ? [] : [hostnameKey])];
    return changed(proposal, {
      edits: levels.some(isZoneKey) ? [] : setReplication(cluster, 'location-labels', wanted),
    });
  };
}
