/**
 * Builds the description: one running cluster as plain data, from its files, plan and dumps. Every command, lens and
 * report starts from it. Unknown facts are assumed, and each assumption is listed.
 */

import { type Message, message } from '../../base/messages/message';
import { writtenPath } from '../../base/text/rendered-path';
import { booleanOf } from '../../base/text/tree/scalar';
import { asMap } from '../../base/text/tree/walk';
import { type ClusterView, clusterView, noRules } from '../../engines/placement/model/cluster-view';
import type { PdRule } from '../../engines/placement/model/rule';
import { profileOf } from '../../engines/placement/profile';
import { ruleView } from '../../engines/placement/rules/rule-list';
import type { RuleSet } from '../../engines/placement/rules/rule-set';
import type { RaftstoreSettings } from '../../engines/raft/tikv/settings';
import { asRunning, dumpedCommandsOf, isAssumedLeaving } from '../../input/cluster/as-running';
import type { Cluster } from '../../input/cluster/cluster';
import type { RunningRegions } from '../../input/cluster/running';
import { podsWithAssumedZone, withUnnamedZones } from '../../input/formats/operator/domains';
import { withMonitorPods } from '../../input/formats/operator/monitors';
import { withPodZones } from '../../input/formats/operator/places/pod-places';
import { withDumpedMembers } from '../../input/formats/pd/dumped-members';
import type { Plan } from '../../input/formats/plan/plan';
import { handlesSurplusAsModelled } from '../facts/pd-versions';
import { type Network, networkOf } from '../network/network';
import { type Demand, demandOf } from '../sizing/demand';
import { isWholeDump, measuredOf } from '../sizing/measured/measured';
import { measuredOnOf } from '../sizing/measured/measured-on';
import { withStatedOtherFiles } from '../sizing/measured/other-files';
import { subjectOf } from '../sizing/subject';
import { tableBytes } from '../sizing/tables/bytes';
import { logicalData } from '../sizing/workload';
import { classesOf, type DataClass } from './classes';
import { type ColocatedBytes, colocatedBytesOf, withColocatedBytes } from './colocated';
import { type FewCopies, fewCopiesOf, type MissingCopies, shortfallOf } from './counted-copies';
import { copiesOf, type Data, dataOf, tiflashCopiesOf } from './data';
import { type Standings, standingsOf } from './facts';
import { hardwareOf, type NodeHardware } from './hardware';
import { likelyCluster, unknownFactMessages } from './likely';
import { messages } from './messages';
import { deadMembers, guessedMachines, type Node, nodesOf } from './nodes';
import { networkFactsOf } from './placement/network-facts';
import { schedulingAssumptions } from './pods/assumptions';
import { withoutPendingPods } from './pods/pending';
import { type Crowding, sharedNodesOf } from './pods/shared-nodes';
import { type RegionSource, regionSource } from './regions';
import { rulesOf } from './rules';
import { failoverPodsOf } from './settings/failover';
import { pdConfigOf, settingOf } from './settings/pd-config';
import { raftstoreOf } from './settings/raftstore-settings';
import { type Requests, requestsOf } from './settings/requests';
import { type Schedulers, schedulersOf } from './settings/schedulers';
import { snapshotBytesPerSecond } from './settings/snapshots';
import { type StoreLimits, storeLimitsOf } from './settings/store-limits';
import { type DescribedStore, labelledStores, storesOf } from './stores';
import { tablesOf, unlistedAssumption } from './tables';
import { withStatedReplicas } from './tiflash/replicas';
import { spreadAssumption, unlabelledReplicas } from './tiflash/spread';
import { knownIsolation, unknownLabels, unknownLabelsMessage } from './unknown-labels';
import { versionRangeMessages } from './version-range';

export interface Description {
  /** The arguments of `describeCluster`, from which a changed cluster can be described. */
  readonly source: { readonly cluster: Cluster; readonly plan: Plan | undefined };
  readonly name: string;
  readonly path: string;
  readonly version: string;
  /** True if no file gives the version, so the newest LTS is assumed. */
  readonly isVersionAssumed: boolean;
  readonly isKubernetes: boolean;
  /** True if TLS is enabled between the components. */
  readonly hasTls: boolean;
  readonly kind: Cluster['kind'];
  readonly namespace?: string;
  /** The cluster's name in TiUP or Kubernetes. Empty if no file gives it. */
  readonly deployedAs: string;
  /** The most Pods that TiDB Operator adds to replace TiKV stores that stay down. */
  readonly failoverPods: number;
  /** The parts of the cluster that the files leave out, as a scale-out file does. */
  readonly missing: readonly string[];
  readonly standings: Standings;
  readonly nodes: readonly Node[];
  /** The location labels in force, coarse to fine. */
  readonly levels: readonly string[];
  /** The location labels whose values are only on the Kubernetes Nodes, and in no file. */
  readonly unknownLabels: readonly string[];
  /** Set if Pods must share the listed Nodes, and were put on them by a guess. It lists what is certain all the same. */
  readonly crowdings: readonly Crowding[] | undefined;
  /** True if the zones of the Pods are three placeholders. */
  readonly hasUnnamedZones: boolean;
  /**
   * The rules whose isolation level cannot be checked, because it depends on `unknownLabels`. They are listed here
   * unchanged. Everywhere else in the description, their isolation level is removed.
   */
  readonly openIsolation: readonly PdRule[];
  /** PD's settings, stores and rules, in the form that the model of PD's scheduling reads. */
  readonly view: ClusterView;
  /** The stores in file order. */
  readonly stores: readonly DescribedStore[];
  /** The ids of the stores that count as leaving only because of TiUP's `offline: true`. */
  readonly assumedLeaving: readonly string[];
  readonly storeById: ReadonlyMap<number, DescribedStore>;
  /** The space that TiDB, PD, TiCDC and monitoring use on the stores' disks, by the store's address. */
  readonly colocated: ReadonlyMap<string, ColocatedBytes>;
  readonly schedulers: Schedulers;
  readonly storeLimits: StoreLimits;
  /** The placement rules. Undefined if they are switched off. */
  readonly rules: RuleSet | undefined;
  /** The data classes. The first is the main class, which has the cluster's default rules. */
  readonly classes: readonly DataClass[];
  /** True if the sizes of the classes are unknown, and assumed to be equal. */
  readonly areSharesAssumed: boolean;
  /**
   * If no file gives location labels for a table's TiFlash replicas, they are assumed to be spread by `levels`. This is
   * the lowest replica count among such tables, or undefined if there are none.
   */
  readonly unlabelledReplicas: number | undefined;
  /** The amount of data. */
  readonly data: Data;
  /** The resources that the plan's workload needs from each component. */
  readonly demand: Demand;
  /** The hardware of each node, by node id. */
  readonly hardware: ReadonlyMap<string, NodeHardware>;
  /** The Regions from a dump, if there is one. */
  readonly regions: RegionSource | undefined;
  readonly fewCopies: FewCopies | undefined;
  /** Set if the list of stores shows that replicas are missing. */
  readonly shortfall: MissingCopies | undefined;
  readonly raftstore: RaftstoreSettings;
  /** How long TiDB retries and waits for a request. */
  readonly requests: Requests;
  /** The sites and links, and where the application and the leaders are. */
  readonly network: Network;
  readonly snapshotBytesPerSecond: number;
  /** `tidb_gc_life_time`, if a scenario has set it. */
  readonly gcLifeMs?: number;
  /** Set if this is a copy of that description with other memory, so that the two have the same places and disks. */
  readonly placedLike?: Description;
  /** The dumps that were given, named by their pd-ctl commands. */
  readonly dumps: readonly string[];
  /** An isolation level that PD refuses because it is not one of the location labels. */
  readonly refusedIsolation?: string;
  readonly assumptions: readonly Message[];
  /** The assumptions about placement rules. Empty if neither files nor dumps have any rules. */
  readonly ruleAssumptions: readonly Message[];
  /** The messages about rules that are left out because PD would refuse them. */
  readonly refusedRules: readonly Message[];
  /** The assumptions about the facts whose standing is `unknown`. */
  readonly unknownFacts: readonly Message[];
  /**
   * The assumptions that every answer lists: leaving stores, an unknown version, the assumed zones of machines and
   * Pods, and the labels and sizes of TiFlash replicas.
   */
  readonly commonAssumptions: readonly Message[];
}

/** A cache of descriptions by cluster and plan, because lens, hover and report ask for the same one. */
const descriptionCache = new WeakMap<
  Cluster,
  { readonly plan: Plan | undefined; readonly described: Description }[]
>();

/** Returns the description of a cluster. It never fails: unknown facts are assumed, and listed as assumptions. */
export function describeCluster(cluster: Cluster, plan?: Plan): Description {
  const entries = descriptionCache.get(cluster) ?? [];
  const entry = entries.find((one) => one.plan === plan);
  if (entry !== undefined) return entry.described;
  const described = describeAnew(cluster, plan);
  // Findings judge a plan on the day of its figures, and sizing judges it today, so both versions are kept.
  const otherDay = entries.find((one) => one.plan?.root === plan?.root && one.plan?.today !== plan?.today);
  descriptionCache.set(cluster, [{ plan, described }, ...(otherDay ? [otherDay] : [])]);
  return described;
}

/** Returns a description without caching it. `written` is the cluster as its files state it. */
function describeAnew(written: Cluster, plan: Plan | undefined): Description {
  const standings = standingsOf(written);
  // Merge the dumps into the cluster, and fill in likely values for what an import did not see.
  const likely = withUnnamedZones(
    likelyCluster(withDumpedMembers(asRunning(withoutPendingPods(written))), standings),
  );
  const zoned = standings.locationLabels === 'unknown' ? likely : withPodZones(likely);
  const sharedNodes = sharedNodesOf(zoned);
  const cluster = withStatedOtherFiles(sharedNodes?.cluster ?? zoned, plan);
  const statedConfig = pdConfigOf(cluster);
  const version = cluster.version.value;
  const schedulers = schedulersOf(cluster);
  const nodes = nodesOf(cluster);
  const unknownLabelKeys = unknownLabels(cluster, nodes);
  const tables = tablesOf(cluster, plan, (table) => tableBytes(table)?.mid);
  const storesWithLabels = standings.storeLabels === 'unknown' ? [] : labelledStores(cluster, nodes);
  const statedRules = rulesOf(
    cluster,
    tables,
    statedConfig,
    cluster.placement === undefined ? [] : storesWithLabels,
  );
  const { config, rules, openIsolation } = knownIsolation(statedConfig, statedRules.set, unknownLabelKeys);
  const splitBytes = config.regionLimits.splitSizeMib * 1024 ** 2;
  const tikvCount = nodes.filter(({ role }) => role === 'tikv').length;
  const measuredUnder = (dataClasses: readonly DataClass[]) =>
    measuredOnOf(
      cluster,
      plan,
      (stores) => copiesOf(dataClasses, stores, storesWithLabels) || Math.max(1, copiesOf(dataClasses)),
    );
  // The classes' shares depend on the total data, which depends on the mean number of copies. The callback breaks this
  // cycle by estimating the copies from preliminary classes.
  const { classes, areSharesAssumed } = classesOf(
    rules,
    config,
    tables,
    cluster.placement,
    (preliminaryClasses) => {
      const heldCopies = copiesOf(preliminaryClasses, tikvCount, storesWithLabels) || 1;
      const measured = measuredOf(cluster, plan, measuredUnder(preliminaryClasses), heldCopies);
      return logicalData(plan, measured, splitBytes, heldCopies)?.value.mid ?? 0;
    },
  );
  const regionDump = cluster.running?.state.regions;
  const hasAllRegions =
    regionDump !== undefined && isWholeDump(regionDump, cluster.running?.state.stores ?? []);
  const copies = copiesOf(classes, tikvCount, storesWithLabels);
  const requests = requestsOf(cluster, plan);
  const network = networkOf(
    networkFactsOf(cluster, plan, { nodes, config, rules, classes, areSharesAssumed, requests }),
  );
  // `wanted` (for TiKV) and `tiflash` count the copies that the rules ask for. `held` and `tiflashHeld` count the
  // copies for which there are enough stores.
  const subject = subjectOf(
    withMonitorPods(cluster),
    withStatedReplicas(cluster, plan),
    {
      wanted: copiesOf(classes),
      held: copies,
      tiflash: tiflashCopiesOf(classes),
      tiflashHeld: tiflashCopiesOf(classes, nodes.filter(({ role }) => role === 'tiflash').length),
    },
    measuredUnder(classes),
    network,
  );
  const demand = demandOf(subject);
  const data = dataOf(demand, splitBytes);
  const storesAtStart = storesOf(cluster, {
    nodes,
    data,
    copies,
    maxStoreDownMs: config.schedule.maxStoreDownMs,
    splitBytes,
    schedulers: schedulers.running,
  });
  const dumps = dumpsOf(cluster);
  const colocated = new Map(colocatedBytesOf({ stores: storesAtStart.stores, demand }));
  for (const [id, bytes] of cluster.otherBytes ?? []) colocated.set(id, { bytes, growingBytes: 0 });
  // If the disk usage comes from a dump or is assumed, it already includes the colocated processes.
  const stores =
    dumps.includes('store') || data.isAssumed
      ? storesAtStart.stores
      : withColocatedBytes(storesAtStart.stores, colocated);
  const view = clusterView({
    stores: stores.map(({ store }) => store),
    nowMs: storesAtStart.nowMs,
    config,
    profile: profileOf(version),
    rules: rules === undefined ? noRules : ruleView(rules.list),
  });
  const unknownFacts = unknownFactMessages(cluster, standings);
  const minUnlabelledReplicas = unlabelledReplicas(cluster, tables);
  const machinesZonedBySubnet = guessedMachines(nodes).length;
  const assumedLeaving = cluster.instances.flatMap((one) => (isAssumedLeaving(cluster, one) ? one.id : []));
  const commonAssumptions = [
    ...(assumedLeaving.length > 0
      ? [message(messages.assumedLeaving, { names: assumedLeaving.join(', ') })]
      : []),
    ...(machinesZonedBySubnet > 0 ? [message(messages.bySubnet, { count: machinesZonedBySubnet })] : []),
    ...versionRangeMessages(version),
    ...(podsWithAssumedZone(cluster).length > 0 ? [message(messages.podsInTurn)] : []),
    ...schedulingAssumptions(written, sharedNodes !== undefined),
    ...unlistedAssumption(tables),
    ...spreadAssumption(minUnlabelledReplicas, nodes, config.replication.locationLabels),
  ];
  const shortfall = shortfallOf(cluster, classes, standings);
  const isolation = cluster.replication.isolationLevel.value;
  return {
    source: { cluster: written, plan },
    name: cluster.name,
    path: writtenPath(cluster.path),
    version,
    isVersionAssumed: cluster.version.origin === 'default',
    kind: cluster.kind,
    hasTls: hasTls(cluster),
    isKubernetes: cluster.kubernetes !== undefined,
    ...(cluster.kubernetes === undefined ? {} : { namespace: cluster.kubernetes.namespace }),
    deployedAs: cluster.kubernetes === undefined ? (cluster.tiupName ?? '') : cluster.name,
    failoverPods: failoverPodsOf(cluster),
    missing: cluster.missing,
    standings,
    nodes,
    levels: config.replication.locationLabels,
    unknownLabels: unknownLabelKeys,
    hasUnnamedZones: cluster.hasUnnamedZones === true,
    crowdings: sharedNodes?.crowdings,
    openIsolation,
    view,
    stores,
    assumedLeaving,
    storeById: new Map(stores.map((describedStore) => [describedStore.store.id, describedStore])),
    colocated,
    schedulers,
    storeLimits: storeLimitsOf(cluster),
    rules,
    classes,
    areSharesAssumed,
    unlabelledReplicas: minUnlabelledReplicas,
    data,
    demand,
    hardware: hardwareOf(cluster, plan),
    fewCopies: fewCopiesOf(cluster, standings, shortfall),
    shortfall,
    regions: regionDump === undefined ? undefined : regionSource(regionDump, hasAllRegions),
    raftstore: raftstoreOf(cluster),
    requests,
    network,
    snapshotBytesPerSecond: snapshotBytesPerSecond(cluster),
    dumps,
    ...(isolation === statedConfig.replication.isolationLevel ? {} : { refusedIsolation: isolation }),
    ruleAssumptions: cluster.placement === undefined ? [] : statedRules.assumptions,
    refusedRules: statedRules.assumptions.filter(({ template }) => template === messages.rulesRefused),
    unknownFacts,
    commonAssumptions,
    assumptions: [
      ...unknownFacts,
      ...commonAssumptions,
      ...stateAssumptions(cluster, nodes, schedulers, standings),
      ...(regionDump === undefined || hasAllRegions ? [] : [partialDumpMessage(regionDump)]),
      ...(regionDump === undefined ? [] : surplusAssumption(version)),
      ...storesAtStart.assumptions,
      ...statedRules.assumptions,
      ...unknownLabelsMessage(unknownLabelKeys),
      ...(plan?.workload.growth?.measured ? [plan.workload.growth.measured.source] : []),
    ],
  };
}

/**
 * Returns the assumption that this PD version removes surplus peers in the same way as the latest PD. Returns an empty
 * list if the version is known to do so. Surplus peers occur in dumps, and after stores return.
 */
export function surplusAssumption(version: string): readonly Message[] {
  return handlesSurplusAsModelled(version) ? [] : [message(messages.surplus, { version })];
}

function partialDumpMessage({ count }: RunningRegions): Message {
  return message(messages.partOfRegions, { count });
}

/** Returns the pd-ctl commands whose output was given. */
function dumpsOf({ running, placement }: Cluster): readonly string[] {
  if (running === undefined) return [];
  const hasRules = running.state.rulesOff !== undefined || placement?.ruleFiles.some(({ isDump }) => isDump);
  return [...dumpedCommandsOf(running.state), ...(hasRules ? ['placement-rules'] : [])];
}

/** Returns the assumptions about the running cluster: which dumps are used, and which nodes are down. */
function stateAssumptions(
  cluster: Cluster,
  nodes: readonly Node[],
  schedulers: Schedulers,
  { memberStates }: Standings,
): readonly Message[] {
  const { running } = cluster;
  const members = running?.state.members ?? [];
  const deadMemberNames = deadMembers(nodes).map(({ name }) => name);
  const nodesShownDown = nodes.filter(
    ({ id, role, isDown }) => isDown && role !== 'pd' && cluster.shown?.states.has(id),
  );
  const dumpNames = dumpsOf(cluster).join(', ');
  const names = schedulers.running.map(({ type }) => type).join(', ');
  return [
    ...(dumpNames === '' ? [] : [message(messages.running, { what: dumpNames })]),
    ...(running?.state.config === undefined ? [message(messages.settings)] : []),
    ...(schedulers.isAssumed ? [message(messages.schedulersDefault, { names })] : []),
    ...schedulers.withUnknownStores.map((type) => message(messages.schedulerStores, { type })),
    ...(members.length > 0 && memberStates === 'assumed' ? [message(messages.membersAlive)] : []),
    ...(deadMemberNames.length === 0
      ? []
      : [message(messages.membersDead, { names: deadMemberNames.join(', ') })]),
    ...(nodesShownDown.length === 0
      ? []
      : [message(messages.shownDown, { names: nodesShownDown.map(({ id }) => id).join(', ') })]),
  ];
}

/** Returns true if the files enable TLS between the components. */
export function hasTls({ root, parts = [], kubernetes }: Cluster): boolean {
  const maps = [root, ...parts.map((part) => part.root)].flatMap((node) => asMap(node) ?? []);
  const path = kubernetes ? 'spec.tlsCluster.enabled' : 'global.enable_tls';
  return booleanOf(settingOf(maps, path), kubernetes ? 'kubernetes' : 'tiup') === true;
}
