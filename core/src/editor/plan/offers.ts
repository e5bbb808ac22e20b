/** Offers completions in a plan that come from its cluster: machines, locations and components. */

import { sortedNaturally } from '../../base/collections/natural';
import { advisedShapes, databaseRoles, type SizedRole } from '../../base/facts/hardware';
import { ltsReleases } from '../../base/facts/versions';
import { formatIn, type Language, tr, translate } from '../../base/messages/message';
import { stringText } from '../../base/text/edit/render';
import { printBytes } from '../../base/units/print';
import type { Cluster, Instance } from '../../input/cluster/cluster';
import { isMachineLevel } from '../../input/cluster/level-names';
import { instanceLocations } from '../../input/cluster/location';
import { advisedMachine } from '../../input/formats/plan/advised-machine';
import {
  type Completion,
  choice,
  completionOf,
  literal,
  type Offer,
  snippetOffer,
  valueOffer,
} from '../completion/offer';
import type { Cursor } from '../cursor/cursor';
import { cursorAt } from '../cursor/find';
import { planCompletions } from './formulas';

const messages = {
  workload: tr('data, its growth, queries'),
  objectives: tr('what may fail, and for how long'),
  hardware: tr('one machine of each component'),
  places: tr('where machines without labels are'),
  prices: tr('what a node costs'),
  count: tr('{count} in the topology'),
  advised: tr('recommended by TiDB’s documentation'),
  domains: tr('{count} in this cluster'),
};

/** The most machines in the `hosts` snippet. Nobody would fill in a longer list by hand. */
const placesMost = 40;

/** Returns the completions at an offset of a plan: those from the cluster first, and then the general ones. */
export function planOffers(
  text: string,
  offset: number,
  [cluster]: readonly Cluster[],
  language: Language,
): Completion[] {
  const general = planCompletions(text, offset, language);
  const cursor = cursorAt(text, offset);
  if (cursor === undefined) return general;
  const own = offersAt(cursor, cluster, language).map((offer) =>
    completionOf(offer, { from: cursor.from, to: offset }),
  );
  const known = new Set(own.map(({ label }) => label));
  // Hide the schema's example if the cluster supplies values. Once a number is typed, its units are still needed.
  const isAnswered = own.length > 0 && cursor.side === 'value' && cursor.typed === '';
  const others = isAnswered ? [] : general;
  return [...own, ...others.filter(({ label }) => !known.has(label))];
}

function offersAt(cursor: Cursor, cluster: Cluster | undefined, language: Language): Offer[] {
  const { path, side, present } = cursor;
  const [section, name, key] = path;
  if (path.length === 0 && side === 'key') {
    if (cursor.isFlow) return [];
    return sectionOffers(cluster, language).filter(
      ({ label }) => !present.includes(label.split(' ')[0] ?? ''),
    );
  }
  if (section === 'version' && side === 'value') return ltsReleases.map((label) => valueOffer(label));
  if (section === 'hardware') return hardwareOffers(cursor, cluster, language);
  if (cluster === undefined) return [];
  if (section === 'objectives' && name === 'survive') return levelOffers(cluster, language);
  if (section !== 'hosts') return [];
  if (path.length === 1 && side === 'key') {
    return hostOffers(cluster).filter(({ label }) => !present.includes(label));
  }
  if (key !== 'labels') return [];
  const levels = cluster.replication.locationLabels.value;
  const [, , , label] = path;
  if (label !== undefined) return placeOffers(cluster, label);
  return levels
    .filter((level) => !present.includes(level))
    .map((level) => ({ label: level, kind: 'key', text: `${stringText(level)}: ` }));
}

/** Offers a snippet for each section, with its usual keys. */
function sectionOffers(cluster: Cluster | undefined, language: Language): Offer[] {
  const levels =
    cluster === undefined ? ['zone', 'host'] : levelOffers(cluster, language).map(({ label }) => label);
  const roles = databaseRoles.filter((role) => cluster === undefined || countOf(cluster, role) > 0);
  const snippet = (
    section: 'workload' | 'objectives' | 'hardware' | 'prices',
    lines: readonly string[],
  ): Offer =>
    snippetOffer(
      `${section} …`,
      [`${section}:`, ...lines.map((line) => `  ${line}`)].join('\n'),
      translate(messages[section], language),
    );
  return [
    snippet('workload', [
      `data: ${choice(1, ['500 GB'])}`,
      `growth: ${choice(2, ['20 %/year'])}`,
      `qps: ${choice(3, ['5000'])}`,
    ]),
    snippet('objectives', [`survive: ${choice(1, levels)}`, `rto: ${choice(2, ['1 min'])}`]),
    snippet(
      'hardware',
      roles.map((role, index) => `${role}: ${choice(index + 1, [advisedMachine(role)])}`),
    ),
    ...placesOffer(cluster, language),
    snippet('prices', [`node: ${choice(1, ['1.2 USD/h'])}`]),
  ];
}

/** Offers a `hosts` snippet with a label to fill in for each machine whose location is unknown. */
function placesOffer(cluster: Cluster | undefined, language: Language): Offer[] {
  const [level] = cluster?.replication.locationLabels.value ?? [];
  if (cluster === undefined || level === undefined || isMachineLevel(level)) return [];
  const where = instanceLocations(cluster);
  const unknown = cluster.instances.filter(
    (instance) => instance.host !== undefined && where.get(instance)?.value(level) === undefined,
  );
  const hosts = [...new Set(unknown.map(({ host }) => host?.value ?? ''))];
  if (hosts.length === 0 || hosts.length > placesMost) return [];
  const values = placeOffers(cluster, level).map(({ label }) => label);
  const lines = hosts.map(
    (host, index) =>
      `  ${literal(stringText(host))}: { labels: { ${literal(stringText(level))}: ${choice(index + 1, values)} } }`,
  );
  const text = ['hosts:', ...lines].join('\n');
  return [snippetOffer('hosts …', text, translate(messages.places, language))];
}

/** Offers the topology's components as keys of `hardware`, and the recommended hardware as their values. */
function hardwareOffers(
  { path, side, present }: Cursor,
  cluster: Cluster | undefined,
  language: Language,
): Offer[] {
  const [, name, key] = path;
  if (name === undefined && side === 'key') {
    return databaseRoles.flatMap((role): Offer[] => {
      const count = cluster === undefined ? 0 : countOf(cluster, role);
      if (count === 0 || present.includes(role)) return [];
      return [
        {
          label: role,
          kind: 'key',
          text: `${role}: `,
          detail: formatIn(language)(messages.count, { count }),
        },
      ];
    });
  }
  const role = databaseRoles.find((one) => one === name);
  if (role === undefined || side !== 'value') return [];
  const { cpuCores, memoryBytes, diskBytes } = advisedShapes.physical[role];
  const texts: Readonly<Record<string, string>> = {
    cpu: String(cpuCores),
    memory: printBytes(memoryBytes),
    ...(diskBytes === 0 ? {} : { disk: printBytes(diskBytes) }),
  };
  const text = key === undefined ? advisedMachine(role) : texts[key];
  return text === undefined ? [] : [valueOffer(text, translate(messages.advised, language))];
}

/** Offers the failure levels for `objectives.survive`, from coarse to fine. */
function levelOffers(cluster: Cluster, language: Language): Offer[] {
  const levels = cluster.replication.locationLabels.value.filter((level) => !isMachineLevel(level));
  const named = levels.map((level): Offer => {
    const count = placeOffers(cluster, level).length;
    return valueOffer(level, formatIn(language)(messages.domains, { count }));
  });
  return [...named, valueOffer('host')];
}

/** Offers the values that the cluster's instances have for a label. */
function placeOffers({ instances }: Cluster, key: string): Offer[] {
  const values = instances.flatMap(({ labels }) =>
    labels.flatMap((label) => (label.key === key && label.value !== '' ? [label.value] : [])),
  );
  return sortedNaturally([...new Set(values)], (value) => value).map((label) => ({
    label,
    kind: 'value',
    text: stringText(label),
  }));
}

function hostOffers({ instances }: Cluster): Offer[] {
  const roles = new Map<string, Set<string>>();
  for (const { host, role } of instances) {
    if (host !== undefined) roles.set(host.value, (roles.get(host.value) ?? new Set()).add(role));
  }
  return [...roles].map(([host, held]) => ({
    label: host,
    kind: 'key',
    text: `${stringText(host)}: `,
    detail: [...held].join(', '),
  }));
}

function countOf({ instances }: Cluster, role: SizedRole): number {
  return instances.filter((instance: Instance) => instance.role === role).length;
}
