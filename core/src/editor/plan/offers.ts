/** Completes a plan with the machines, locations and components of its cluster. */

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
import { machineTypeOffers } from '../completion/machine-types';
import {
  type Completion,
  type CompletionOffer,
  choiceTabStop,
  completionOf,
  escapeSnippet,
  snippetOffer,
  valueOffer,
} from '../completion/offer';
import type { Cursor } from '../cursor/cursor';
import { cursorAt } from '../cursor/find';
import { planCompletions } from './formulas';
import { siteOffers } from './links';

const messages = {
  workload: tr('data, its growth, queries'),
  objectives: tr('what may fail, and for how long'),
  hardware: tr('one machine of each component'),
  hosts: tr('where machines without labels are'),
  prices: tr('what a node costs'),
  count: tr('{count} in the topology'),
  advised: tr('recommended by TiDB’s documentation'),
  domains: tr('{count} in this cluster'),
};

/** The maximum number of machines in the `hosts` snippet. Nobody would fill in a longer list by hand. */
const maxHostsInSnippet = 40;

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
  const fromCluster = [
    ...offersAt(cursor, cluster, language),
    ...(cluster ? siteOffers(text, cursor, cluster, language) : []),
  ].map((offer) => completionOf(offer, { from: cursor.from, to: offset }));
  const offeredLabels = new Set(fromCluster.map(({ label }) => label));
  // Hide the schema's example if the cluster supplies values. Once a number is typed, its units are still needed.
  const hidesExample = fromCluster.length > 0 && cursor.side === 'value' && cursor.typed === '';
  const remaining = hidesExample ? [] : general;
  return [...fromCluster, ...remaining.filter(({ label }) => !offeredLabels.has(label))];
}

function offersAt(cursor: Cursor, cluster: Cluster | undefined, language: Language): CompletionOffer[] {
  // `path` lists the keys that enclose the cursor. `siblingKeys` are the keys already in the cursor's map.
  const { path, side, siblingKeys } = cursor;
  const [section, name, key] = path;
  if (path.length === 0 && side === 'key') {
    if (cursor.isFlow) return [];
    // The label of a section's snippet starts with the section's key.
    return sectionOffers(cluster, language).filter(
      ({ label }) => !siblingKeys.includes(label.split(' ')[0] ?? ''),
    );
  }
  if (section === 'version' && side === 'value') return ltsReleases.map((label) => valueOffer(label));
  if ((section === 'hardware' || section === 'hosts') && key === 'type' && side === 'value')
    return machineTypeOffers(language);
  if (section === 'hardware') return hardwareOffers(cursor, cluster, language);
  if (cluster === undefined) return [];
  if (section === 'objectives' && (name === 'survive' || name === 'rebuild'))
    return levelOffers(cluster, language);
  if (section !== 'hosts') return [];
  if (path.length === 1 && side === 'key') {
    return hostOffers(cluster).filter(({ label }) => !siblingKeys.includes(label));
  }
  if (key !== 'labels') return [];
  const levels = cluster.replication.locationLabels.value;
  // The path is `hosts.<machine>.labels.<label>`.
  const [, , , label] = path;
  if (label !== undefined) return labelValueOffersOf(cluster, label);
  return levels
    .filter((level) => !siblingKeys.includes(level))
    .map((level) => ({ label: level, kind: 'key', text: `${stringText(level)}: ` }));
}

/** Offers a snippet for each section, with its typical keys. */
function sectionOffers(cluster: Cluster | undefined, language: Language): CompletionOffer[] {
  const levels =
    cluster === undefined ? ['zone', 'host'] : levelOffers(cluster, language).map(({ label }) => label);
  const roles = databaseRoles.filter((role) => cluster === undefined || countOf(cluster, role) > 0);
  const snippet = (
    section: 'workload' | 'objectives' | 'hardware' | 'prices',
    lines: readonly string[],
  ): CompletionOffer =>
    snippetOffer(
      `${section} …`,
      [`${section}:`, ...lines.map((line) => `  ${line}`)].join('\n'),
      translate(messages[section], language),
    );
  return [
    snippet('workload', [
      `data: ${choiceTabStop(1, ['500 GB'])}`,
      `growth: ${choiceTabStop(2, ['20 %/year'])}`,
      `qps: ${choiceTabStop(3, ['5000'])}`,
    ]),
    snippet('objectives', [`survive: ${choiceTabStop(1, levels)}`, `rto: ${choiceTabStop(2, ['1 min'])}`]),
    snippet(
      'hardware',
      roles.map((role, index) => `${role}: ${choiceTabStop(index + 1, [advisedMachine(role)])}`),
    ),
    ...hostsSnippetOffers(cluster, language),
    snippet('prices', [`node: ${choiceTabStop(1, ['1.2 USD/h'])}`]),
  ];
}

/** Offers a `hosts` snippet with a label to fill in for each machine whose location is unknown. */
function hostsSnippetOffers(cluster: Cluster | undefined, language: Language): CompletionOffer[] {
  const [coarsestLabel] = cluster?.replication.locationLabels.value ?? [];
  if (cluster === undefined || coarsestLabel === undefined || isMachineLevel(coarsestLabel)) return [];
  const locations = instanceLocations(cluster);
  const unlocatedInstances = cluster.instances.filter(
    (instance) => instance.host !== undefined && locations.get(instance)?.value(coarsestLabel) === undefined,
  );
  const hosts = [...new Set(unlocatedInstances.map(({ host }) => host?.value ?? ''))];
  if (hosts.length === 0 || hosts.length > maxHostsInSnippet) return [];
  const values = labelValueOffersOf(cluster, coarsestLabel).map(({ label }) => label);
  const lines = hosts.map(
    (host, index) =>
      `  ${escapeSnippet(stringText(host))}: { labels: { ${escapeSnippet(stringText(coarsestLabel))}: ${choiceTabStop(index + 1, values)} } }`,
  );
  const text = ['hosts:', ...lines].join('\n');
  return [snippetOffer('hosts …', text, translate(messages.hosts, language))];
}

/** Offers the topology's components as keys of `hardware`, and the recommended hardware as their values. */
function hardwareOffers(
  { path, side, siblingKeys }: Cursor,
  cluster: Cluster | undefined,
  language: Language,
): CompletionOffer[] {
  const [, name, key] = path;
  if (name === undefined && side === 'key') {
    return databaseRoles.flatMap((role): CompletionOffer[] => {
      const count = cluster === undefined ? 0 : countOf(cluster, role);
      if (count === 0 || siblingKeys.includes(role)) return [];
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
  const role = databaseRoles.find((databaseRole) => databaseRole === name);
  if (role === undefined || side !== 'value') return [];
  const { cpuCores, memoryBytes, diskBytes } = advisedShapes.physical[role];
  const advisedByKey: Readonly<Record<string, string>> = {
    cpu: String(cpuCores),
    memory: printBytes(memoryBytes),
    ...(diskBytes === 0 ? {} : { disk: printBytes(diskBytes) }),
  };
  const text = key === undefined ? advisedMachine(role) : advisedByKey[key];
  return text === undefined ? [] : [valueOffer(text, translate(messages.advised, language))];
}

/** Offers the failure levels for `objectives.survive` and `objectives.rebuild`, from coarse to fine. */
function levelOffers(cluster: Cluster, language: Language): CompletionOffer[] {
  const levels = cluster.replication.locationLabels.value.filter((level) => !isMachineLevel(level));
  const labelLevels = levels.map((level): CompletionOffer => {
    const count = labelValueOffersOf(cluster, level).length;
    return valueOffer(level, formatIn(language)(messages.domains, { count }));
  });
  return [...labelLevels, valueOffer('host')];
}

/** Offers the values that the cluster's instances have for a label. */
function labelValueOffersOf({ instances }: Cluster, key: string): CompletionOffer[] {
  const values = instances.flatMap(({ labels }) =>
    labels.flatMap((label) => (label.key === key && label.value !== '' ? [label.value] : [])),
  );
  return sortedNaturally([...new Set(values)], (value) => value).map((label) => ({
    label,
    kind: 'value',
    text: stringText(label),
  }));
}

function hostOffers({ instances }: Cluster): CompletionOffer[] {
  const rolesByHost = new Map<string, Set<string>>();
  for (const { host, role } of instances) {
    if (host !== undefined) rolesByHost.set(host.value, (rolesByHost.get(host.value) ?? new Set()).add(role));
  }
  return [...rolesByHost].map(([host, hostRoles]) => ({
    label: host,
    kind: 'key',
    text: `${stringText(host)}: `,
    detail: [...hostRoles].join(', '),
  }));
}

function countOf({ instances }: Cluster, role: SizedRole): number {
  return instances.filter((instance: Instance) => instance.role === role).length;
}
