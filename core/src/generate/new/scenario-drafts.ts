/** Writes starter scenarios. They name real parts of the cluster, so each runs without edits. */

import { type Arguments, formatIn, type Language, type Template, tr } from '../../base/messages/message';
import type { Cluster } from '../../input/cluster/cluster';
import { isMachineLevel } from '../../input/cluster/level-names';
import type { Plan } from '../../input/formats/plan/plan';
import { listDomains } from '../../model/description/failures/failure-domain';
import { nodesOf } from '../../model/description/nodes';
import { levelWord, partName } from '../../model/results/names';
import {
  bulkLoad,
  bulkLoadLines,
  growthLines,
  missingKey,
  scalar,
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
  restart: tr('All TiKV restart, one after another'),
  scaleIn: tr('Store {store} is scaled in'),
};

const isBack = '{ unavailable: "= 0", from: 1 min }';
const neverDown = '{ unavailable: "= 0", from: 0 s }';
const allAccepted = '{ accepted: "> 99 %" }';
const isRepaired = '{ degraded: "= 0", at: end }';

/**
 * Returns the starter scenarios, except those that need a key that the plan lacks. A cluster without stores has none.
 * `file` is the path of the topology, relative to the scenario's folder.
 */
export function scenarioDrafts(
  cluster: Cluster,
  file: string,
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
  const [largest = store] = domains;
  const id = store.path.slice('store='.length);
  const list = (items: string[]) => items.map((item) => `  - ${item}`);
  const fromLines = (
    name: string,
    title: Template,
    args: Arguments,
    body: readonly string[],
    expect: string[],
  ) => {
    const words = formatIn(language)(title, args);
    const lines = [`# ${words}`, `topology: ${scalar(file)}`, ...body, 'expect:', ...list(expect)];
    return { name, title: words, text: `${lines.join('\n')}\n` };
  };
  const draft = (name: string, title: Template, args: Arguments, events: string[], expect: string[]) =>
    fromLines(name, title, args, ['events:', ...list(events)], expect);
  const [table] = tableNames(plan);
  const about = ({ path }: { readonly path: string }) => ({ domain: partName(path, { withLevel: true }) });
  return [
    draft(
      `${levelWord(largest.level).replace(/\W/g, '-')}-outage`,
      messages.outage,
      about(largest),
      [
        `{ at: 0 s, fail: ${scalar(largest.path)}, how: power }`,
        `{ at: 2 h, heal: ${scalar(largest.path)} }`,
      ],
      [isBack, isRepaired],
    ),
    draft(
      'machine-loss',
      messages.loss,
      about(machine),
      [`{ at: 0 s, fail: ${scalar(machine.path)} }`],
      [isBack, isRepaired],
    ),
    draft(
      'slow-disk',
      messages.slowDisk,
      about(store),
      [`{ at: 0 s, fail: ${scalar(store.path)}, how: { slowDisk: { factor: 1000 } } }`],
      [neverDown],
    ),
    draft('rolling-restart', messages.restart, {}, ['{ at: 0 s, do: restart }'], [neverDown]),
    draft(
      'scale-in',
      messages.scaleIn,
      { store: id },
      [`{ at: 0 s, do: scaleIn, store: ${scalar(id)} }`],
      [neverDown, isRepaired],
    ),
    ...(missingKey(plan, 'growth') === undefined
      ? [fromLines('growth', writeTitles.growth, {}, growthLines, [allAccepted])]
      : []),
    ...(table === undefined
      ? []
      : [
          fromLines('bulk-load', writeTitles.bulkLoad, {}, bulkLoadLines({ ...bulkLoad, table }), [
            allAccepted,
          ]),
        ]),
  ];
}
