/** Asks for the locations of PD, TiDB and the other processes that have no labels. */

import { groupBy } from '../../base/collections/maps';
import { filled, message, type Template, tr, verbatim } from '../../base/messages/message';
import { flowText, stringText } from '../../base/text/edit/render';
import type { Cluster } from '../../input/cluster/cluster';
import { isMachineLevel } from '../../input/cluster/level-names';
import { instanceLocations } from '../../input/cluster/location';
import { locationsBySubnet, statedValue } from '../../input/cluster/subnets';
import { takesSites } from '../../input/formats/operator/domains';
import type { PlanEntry } from '../../input/formats/plan/entries';
import { domainsOf } from '../../model/sizing/domains';
import { choice } from '../new/question';
import {
  type Answers,
  type PlannedCluster,
  type PlanQuestion,
  unknown,
  unknownChoice,
  writes,
} from './question';

const messages = {
  hosts: tr('In which {level} are the machines of PD and TiDB?'),
  zones: tr('{count} zones'),
  named: tr('the plan calls them {names}'),
  subnet: tr('With the stores of their subnet'),
  inTurn: tr('One {level} after the other'),
  each: tr('Ask for each machine'),
  count: tr('{count} to place'),
  host: tr('In which {level} is {host}?'),
  hostHint: tr('Choose, or type another name'),
  badName: tr('“{name}” cannot be the value of a label. Use letters, digits, - _ and .'),
  sites: tr('In which zones are the Nodes?'),
  sitesHint: tr('Type their names: us-east-1a, us-east-1b, us-east-1c'),
  fewSites: tr('Type the name of each zone, with commas between them.'),
};

/** Returns the widest level above the machines for which the stores have labels. */
export function zoneLevel(cluster: Cluster): string | undefined {
  const levels = cluster.replication.locationLabels.value.filter((name) => !isMachineLevel(name));
  return levels.find((name) => domainsOf(cluster, name).level === name) ?? levels[0];
}

/**
 * Returns the questions on locations. For a manifest, asks for the zone names. For machines, asks once for all, and
 * then for each machine that remains open.
 */
export function zoneQuestions({ cluster }: PlannedCluster, answers: Answers): PlanQuestion[] {
  if (cluster.kubernetes !== undefined) return sitesQuestions(cluster);
  const widest = zoneLevel(cluster);
  if (widest === undefined) return [];
  const levels = cluster.replication.locationLabels.value.filter((name) => !isMachineLevel(name));
  // A finer level is asked for only after the wider ones are known, and only if a verdict needs it.
  for (const level of levels.slice(levels.indexOf(widest))) {
    const questions = hostQuestions(cluster, level, answers, level === widest);
    if (questions.length > 0) return questions.map((one) => ({ ...one, isOptional: level !== widest }));
  }
  return [];
}

function hostQuestions(cluster: Cluster, level: string, answers: Answers, isWidest: boolean): PlanQuestion[] {
  const zones = [
    ...new Set([...instanceLocations(cluster).values()].flatMap((one) => one.value(level) ?? [])),
  ];
  const hosts = [...hostsWithout(cluster, level)];
  if (zones.length < 2 || hosts.length === 0) return [];
  const entry = (host: string, zone: string): PlanEntry => ({
    path: ['hosts', host, 'labels', level],
    yaml: stringText(zone),
  });
  const bySubnet = hosts.flatMap(([host, zone]) => (zone === undefined ? [] : [{ host, zone }]));
  const inTurn =
    isWidest && bySubnet.length === 0 && hosts.length > 1 ? turnsOf(cluster, new Map(hosts), zones) : [];
  const offer = (answer: string, label: Template, places: readonly Placed[]) => {
    const text = places.map(({ host, zone }) => `${host}: ${zone}`).join(', ');
    return places.length === 0 ? [] : [choice(answer, label, verbatim(text))];
  };
  const all: PlanQuestion = {
    id: 'hosts',
    title: filled(messages.hosts, { level }),
    choices: [
      ...offer('subnet', messages.subnet, bySubnet),
      ...offer('in-turn', filled(messages.inTurn, { level }), inTurn),
      choice('each', messages.each, filled(messages.count, { count: hosts.length })),
      unknownChoice(),
    ],
    // A subnet is evidence, and the order of the file is not.
    suggested: bySubnet.length === 0 ? 'each' : 'subnet',
    isOpen: true,
    entries: (answer) => {
      const places = answer === 'subnet' ? bySubnet : answer === 'in-turn' ? inTurn : [];
      return writes(...places.map(({ host, zone }) => entry(host, zone)));
    },
  };
  const each = hosts.map(
    ([host, guess]): PlanQuestion => ({
      id: `hosts.${host}.labels.${level}`,
      title: filled(messages.host, { level, host }),
      choices: [...zones.map((zone) => choice(zone)), unknownChoice()],
      suggested: guess ?? unknown,
      hint: messages.hostHint,
      isOpen: answers.hosts === 'each' || (answers.hosts === 'subnet' && guess === undefined),
      entries: (name) => (zones.includes(name) || isName(name) ? writes(entry(host, name)) : badName(name)),
    }),
  );
  return [all, ...each];
}

/** The components whose location decides a verdict. */
const servingRoles: readonly string[] = ['pd', 'tidb', 'tiflash', 'tiproxy'];

/**
 * Returns the machines whose `level` is unknown, each with the value that its subnet suggests. A machine without a
 * serving role is included only if there is such a guess.
 */
function hostsWithout(cluster: Cluster, level: string): ReadonlyMap<string, string | undefined> {
  return new Map(
    [...instanceLocations(cluster)].flatMap(([instance, standing]) => {
      const host = instance.host?.value;
      if (host === undefined || statedValue(instance, standing, level) !== undefined) return [];
      const guess = locationsBySubnet(cluster).get(host)?.get(level);
      return guess !== undefined || servingRoles.includes(instance.role) ? [[host, guess]] : [];
    }),
  );
}

interface Placed {
  readonly host: string;
  readonly zone: string;
}

/**
 * Assigns the zones round-robin to the machines of each component. A machine with several components counts for its
 * first.
 */
function turnsOf(
  { instances }: Cluster,
  hosts: ReadonlyMap<string, unknown>,
  zones: readonly string[],
): Placed[] {
  const roleOn = (host: string) => instances.find((one) => one.host?.value === host)?.role;
  return [...groupBy([...hosts.keys()], roleOn).values()].flatMap((own) =>
    own.map((host, at) => ({ host, zone: zones[at % zones.length] ?? '' })),
  );
}

/** Returns a choice of `count` zones with example names. No verdict depends on the names. */
function zonesChoice(count: number) {
  const names = ['zone-a', 'zone-b', 'zone-c'].slice(0, count).join(', ');
  return choice(names, filled(messages.zones, { count }), filled(messages.named, { names }));
}

function sitesQuestions(cluster: Cluster): PlanQuestion[] {
  if (!takesSites(cluster)) return [];
  return [
    {
      id: 'sites',
      title: messages.sites,
      choices: [zonesChoice(3), zonesChoice(2), unknownChoice()],
      suggested: unknown,
      hint: messages.sitesHint,
      isOpen: true,
      entries: (answer) => {
        const names = [...new Set(answer.split(/[\s,，、]+/).filter((name) => name !== ''))];
        const bad = names.find((name) => !isName(name));
        if (bad !== undefined) return badName(bad);
        // A single word is more likely a number of zones or an unfinished list than the only zone.
        if (names.length < 2) return { ok: false, problem: message(messages.fewSites) };
        return writes({ path: ['sites'], yaml: flowText(names.map((zone) => ({ zone }))) });
      },
    },
  ];
}

function isName(name: string): boolean {
  return /^[\w.-]+$/.test(name);
}

function badName(name: string) {
  return { ok: false, problem: message(messages.badName, { name }) } as const;
}
