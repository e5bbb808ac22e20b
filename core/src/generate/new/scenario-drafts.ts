/** Writes starter scenarios. They name real parts of the cluster, so each runs without edits. */

import {
  formatIn,
  type Language,
  type MessageArguments,
  type Template,
  tr,
} from '../../base/messages/message';
import type { Cluster } from '../../input/cluster/cluster';
import { isMachineLevel } from '../../input/cluster/level-names';
import type { Plan } from '../../input/formats/plan/plan';
import { describeCluster } from '../../model/description/describe';
import { listDomains } from '../../model/description/failures/failure-domain';
import { listLinks } from '../../model/description/failures/link-choices';
import { linkPath } from '../../model/description/failures/partitions';
import { nodesOf } from '../../model/description/nodes';
import { levelWord, partName } from '../../model/results/names';
import {
  bulkLoad,
  bulkLoadLines,
  growthLines,
  missingKeyForWrites,
  scenarioScalar,
  tableNames,
  writeTitles,
} from './write-drafts';

export interface ScenarioDraft {
  /** The base of the file's name, such as `zone-outage`. */
  readonly name: string;
  readonly title: string;
  readonly text: string;
}

const messages = {
  outage: tr('Power is cut in {domain} for two hours'),
  loss: tr('The cluster loses {domain} for good'),
  slowDisk: tr('The disk of {domain} becomes slow'),
  cut: tr('The link between {one} and {other} is cut for ten minutes'),
  restart: tr('All TiKV restart, one after another'),
  scaleIn: tr('Store {store} is scaled in'),
};

/** The expectations that the scenarios use, as YAML. */
const expectBackInAMinute = '{ unavailable: "= 0", from: 1 min }';
const expectNeverDown = '{ unavailable: "= 0", from: 0 s }';
const expectServedInAMinute = '{ downtime: "< 1 min" }';
const expectWritesAccepted = '{ accepted: "> 99 %" }';
const expectRepaired = '{ degraded: "= 0", at: end }';

/**
 * Returns the starter scenarios. A scenario is left out if it needs a key that the plan lacks, and a cluster without
 * stores has none. `topologyPath` is the path of the topology, relative to the scenario's folder.
 */
export function scenarioDrafts(
  cluster: Cluster,
  topologyPath: string,
  language: Language,
  plan?: Plan,
): ScenarioDraft[] {
  const domains = listDomains({
    nodes: nodesOf(cluster),
    levels: cluster.replication.locationLabels.value,
  }).filter(({ nodes }) => nodes.some(({ role }) => role === 'tikv'));
  const store = domains.find(({ level }) => level === 'store');
  if (store === undefined) return [];
  const machine = domains.find(({ level }) => isMachineLevel(level)) ?? store;
  // The domains are listed from the widest level down.
  const [widestDomain = store] = domains;
  const storeId = store.path.slice('store='.length);
  const yamlItems = (items: string[]) => items.map((item) => `  - ${item}`);
  const draftFromLines = (
    name: string,
    title: Template,
    args: MessageArguments,
    body: readonly string[],
    expect: string[],
  ) => {
    const translatedTitle = formatIn(language)(title, args);
    const lines = [
      `# ${translatedTitle}`,
      `topology: ${scenarioScalar(topologyPath)}`,
      ...body,
      'expect:',
      ...yamlItems(expect),
    ];
    return { name, title: translatedTitle, text: `${lines.join('\n')}\n` };
  };
  const draftFromEvents = (
    name: string,
    title: Template,
    args: MessageArguments,
    events: string[],
    expect: string[],
  ) => draftFromLines(name, title, args, ['events:', ...yamlItems(events)], expect);
  const [table] = tableNames(plan);
  const titleArgsOf = ({ path }: { readonly path: string }) => ({
    domain: partName(path, { withLevel: true }),
  });
  return [
    draftFromEvents(
      `${levelWord(widestDomain.level).replace(/\W/g, '-')}-outage`,
      messages.outage,
      titleArgsOf(widestDomain),
      [
        `{ at: 0 s, fail: ${scenarioScalar(widestDomain.path)}, how: power }`,
        `{ at: 2 h, heal: ${scenarioScalar(widestDomain.path)} }`,
      ],
      [expectBackInAMinute, expectRepaired],
    ),
    draftFromEvents(
      'machine-loss',
      messages.loss,
      titleArgsOf(machine),
      [`{ at: 0 s, fail: ${scenarioScalar(machine.path)} }`],
      [expectBackInAMinute, expectRepaired],
    ),
    draftFromEvents(
      'slow-disk',
      messages.slowDisk,
      titleArgsOf(store),
      [`{ at: 0 s, fail: ${scenarioScalar(store.path)}, how: { slowDisk: { factor: 1000 } } }`],
      [expectNeverDown],
    ),
    draftFromEvents('rolling-restart', messages.restart, {}, ['{ at: 0 s, do: restart }'], [expectNeverDown]),
    draftFromEvents(
      'scale-in',
      messages.scaleIn,
      { store: storeId },
      [`{ at: 0 s, do: scaleIn, store: ${scenarioScalar(storeId)} }`],
      [expectNeverDown, expectRepaired],
    ),
    ...listLinks(describeCluster(cluster, plan).network)
      .slice(0, 1)
      .map((link) =>
        draftFromEvents(
          'cut-link',
          messages.cut,
          { one: link.between[0], other: link.between[1] },
          [
            `{ at: 0 s, fail: ${scenarioScalar(linkPath(link))} }`,
            `{ at: 10 min, heal: ${scenarioScalar(linkPath(link))} }`,
          ],
          [expectServedInAMinute],
        ),
      ),
    ...(missingKeyForWrites(plan, 'growth') === undefined
      ? [draftFromLines('growth', writeTitles.growth, {}, growthLines, [expectWritesAccepted])]
      : []),
    ...(table === undefined
      ? []
      : [
          draftFromLines('bulk-load', writeTitles.bulkLoad, {}, bulkLoadLines({ ...bulkLoad, table }), [
            expectWritesAccepted,
          ]),
        ]),
  ];
}
