/** Provides the comments that are written into the files of a new cluster. */
import { type Language, type MessageArguments, message, render, tr } from '../../base/messages/message';
import { levelWord } from '../../model/results/names';
import { wrapped } from '../../model/results/width';
import type { StarterLayout } from './layout';

const commentTexts = {
  survivesZone: tr('TiDB on {machines} machines in {zones} zones. It keeps serving when any one zone fails.'),
  survivesRegion: tr(
    'TiDB on {machines} machines in {zones} regions. It keeps serving when any one region fails.',
  ),
  survivesRack: tr('TiDB on {machines} machines in three racks. It keeps serving when any one rack fails.'),
  survivesMachine: tr('TiDB on {machines} machines. It keeps serving when any one machine fails.'),
  survivesNothing: tr(
    'TiDB to try out. With fewer than three machines the loss of one stops it, and may lose data.',
  ),
  exampleAddresses: tr(
    'The addresses are examples. Rename Symbol (F2) on one changes it here and in the plan file.',
  ),
  deploy: tr('To deploy it, run these commands and answer y:'),
  nodeLabels: tr('Label each Node with {keys}, unless your cloud does that.'),
  apply: tr('Then deploy the cluster:'),
  oneCopy: tr('One replica of the data: there is no other machine for a second.'),
  copies: tr('The replicas of each Region. A majority of them must survive a failure.'),
  zoneLevels: tr('PD puts the replicas in different zones, and within a zone on different machines.'),
  shortLabels: tr(
    'Reads from the closest replica need the label "zone". TiDB Operator gives each store and TiDB the zone of its Node.',
  ),
  rackLevels: tr('PD puts the replicas in different racks, and within a rack on different machines.'),
  hostLevel: tr('PD puts the replicas on different machines.'),
  twoZones: tr(
    'PD puts the replicas on different machines. Zones are left out: one of two always holds two of three replicas.',
  ),
  isolation: tr(
    'PD never puts two replicas in one failure domain of this level, even while others are down.',
  ),
  noSpare: tr(
    'By design, a lost {level} is not rebuilt in the others: its replicas wait until it is back or replaced.',
  ),
  sharedMemory: tr('TiKV takes 45 % of the memory by default. Here it shares the machine with TiDB and PD.'),
  acrossRegions: tr('The stores compress their messages, because these travel between regions.'),
  farStore: tr('A far store waits longer before it campaigns, so near stores win elections.'),
  members: tr('A majority of the PD must survive a failure.'),
  tidb: tr('SQL. Put a load balancer in front of them.'),
  behindProxy: tr('SQL. Clients reach them through TiProxy.'),
  tiproxy: tr('Clients connect here. Put a load balancer or a virtual IP in front of them.'),
  graceful: tr(
    'Seconds for TiProxy to move the sessions off a server that stops. Keep it above your longest transaction.',
  ),
  ticdc: tr('TiCDC replicates data changes. Create the changefeeds once the cluster is up.'),
  oneTidb: tr('SQL.'),
  oneStore: tr('The data.'),
  stores: tr('The data. Give each machine a host label of its own.'),
  storesInZones: tr(
    'The data. All zones have the same number of stores, since each holds a replica of every Region.',
  ),
  severalStores: tr(
    'Each machine runs {stores} stores. A store knows nothing of the others, so each gets its share of the memory, the cores and the disk.',
  ),
  besidePd: tr('A TiDB server beside PD has a memory limit, so that a large query leaves memory for PD.'),
  tiflash: tr(
    'Columnar storage for analytics. To keep the replicas of a table apart: ALTER TABLE … SET TIFLASH REPLICA 2 LOCATION LABELS {labels};',
  ),
  bucket: tr(
    'Example endpoint and bucket. This file has no keys: give TiFlash a role with the policy in {policy}.',
  ),
  computePart: tr(
    'The Compute Nodes of TiFlash. A TidbCluster has one configuration for TiFlash, so a second one joins the first.',
  ),
  plan: tr('What the cluster has to hold and to survive. Regionwise reads it together with the topology.'),
  undeployed: tr(
    'Remove the next line once the cluster runs. Until then, the purchase request lists all machines.',
  ),
  data: tr('One replica with its indexes, before compression.'),
  objective: tr('Any one of these may fail. Regionwise reports what prevents it.'),
  hardware: tr('The machines. Replace these figures with yours: sizes are checked against them.'),
  designed: tr('The machines of the design. Sizes are checked against them.'),
  places: tr('Where the machines without data are. The others have labels in the topology.'),
  zoneNames: tr('Example names. `kubectl get nodes -L topology.kubernetes.io/zone` prints yours.'),
  spread: tr('Pods of one kind run apart: PD can keep replicas apart only where the stores are.'),
  retain: tr('Volumes outlive the cluster that used them.'),
  memoryLimit: tr(
    'TiKV takes 45 % of its limit as block cache. With requests as large, the Node cannot run short of memory.',
  ),
  failover: tr('Failed Pods are not replaced: the spread constraints would leave new ones Pending.'),
};

/** The key of a topology's first comment, by the failure that the cluster survives. */
export const survivalCommentKeys = {
  region: 'survivesRegion',
  zone: 'survivesZone',
  rack: 'survivesRack',
  machine: 'survivesMachine',
  nothing: 'survivesNothing',
} as const;

/** The maximum width of a comment line, in columns. */
export const maxColumns = 100;

/** Returns the comment with this key as wrapped lines, indented to `column`. */
export function explanationLines(
  key: keyof typeof commentTexts,
  language: Language,
  column: number,
  args: MessageArguments = {},
): readonly string[] {
  const text = render(message(commentTexts[key], args), language);
  const prefix = `${' '.repeat(column)}# `;
  return wrapped(text, maxColumns - prefix.length).map((line) => prefix + line);
}

/** Returns `noSpareComment` if the layout has no spare failure domain. */
export function noSpareLines(
  { machines, isolation, copies }: StarterLayout,
  language: Language,
  column: number,
): readonly string[] {
  const domains = machines.flatMap(({ tikv, region, zone, rack, address }) =>
    tikv ? [{ region, zone, rack: `${zone}/${rack}`, host: address }[isolation]] : [],
  );
  return new Set(domains).size === copies ? noSpareComment(isolation, language, column) : [];
}

/** Returns the comments which say that no failure domain is spare on purpose, and silence the finding about it. */
export function noSpareComment(isolation: string, language: Language, column: number): readonly string[] {
  return [
    ...explanationLines('noSpare', language, column, { level: levelWord(isolation) }),
    `${' '.repeat(column)}# regionwise-disable-next-line labels/isolation-no-spare`,
  ];
}
