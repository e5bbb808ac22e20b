/**
 * Builds the questions that ask the user where the unlabelled processes, such as PD and TiDB, are located. Each
 * question turns its answer into entries of the plan. In this file, a "zone" can be a domain of any level, such as a
 * rack.
 */

import { groupBy } from '../../base/collections/maps';
import { filled, message, type Template, tr, verbatim } from '../../base/messages/message';
import { flowText, stringText } from '../../base/text/edit/render';
import type { Cluster } from '../../input/cluster/cluster';
import { isMachineLevel } from '../../input/cluster/level-names';
import { instanceLocations } from '../../input/cluster/location';
import { locationsBySubnet, statedValue } from '../../input/cluster/subnets';
import { wouldSitesLocateStores } from '../../input/formats/operator/domains';
import type { PlanEntry } from '../../input/formats/plan/entries';
import { domainsOf } from '../../model/sizing/domains';
import { choice } from '../new/question';
import {
  acceptWithEntries,
  type PlanAnswers,
  type PlannedCluster,
  type PlanQuestion,
  unknownAnswer,
  unknownChoice,
} from './question';

const messages = {
  hosts: tr('In which {level} are the machines of PD and TiDB?'),
  zones: tr('{count} zones'),
  named: tr('the plan file calls them {names}'),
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

/** Returns the widest level that the stores have labels for, not counting the machine level. */
export function zoneLevel(cluster: Cluster): string | undefined {
  const levels = cluster.replication.locationLabels.value.filter((name) => !isMachineLevel(name));
  return levels.find((name) => domainsOf(cluster, name).level === name) ?? levels[0];
}

/**
 * Returns the questions on locations. For Kubernetes, they ask for the names of the zones. Otherwise the first
 * question asks how to locate all machines. A further question follows for each machine that the first answer leaves
 * without a location.
 */
export function zoneQuestions({ cluster }: PlannedCluster, answers: PlanAnswers): PlanQuestion[] {
  if (cluster.kubernetes !== undefined) return sitesQuestions(cluster);
  const widest = zoneLevel(cluster);
  if (widest === undefined) return [];
  const levels = cluster.replication.locationLabels.value.filter((name) => !isMachineLevel(name));
  // Ask about one level only: going from wide to narrow, the first that has questions. The questions about a level
  // below `widest` are optional.
  for (const level of levels.slice(levels.indexOf(widest))) {
    const questions = hostQuestions(cluster, level, answers, level === widest);
    if (questions.length > 0)
      return questions.map((question) => ({ ...question, isOptional: level !== widest }));
  }
  return [];
}

/**
 * Returns the questions on one level: first how to locate the machines, and then a question for each machine. Empty
 * if all machines are located, or if fewer than two zones are known.
 */
function hostQuestions(
  cluster: Cluster,
  level: string,
  answers: PlanAnswers,
  isWidest: boolean,
): PlanQuestion[] {
  const zones = [
    ...new Set([...instanceLocations(cluster).values()].flatMap((location) => location.value(level) ?? [])),
  ];
  const hosts = [...unlocatedHosts(cluster, level)];
  if (zones.length < 2 || hosts.length === 0) return [];
  const entry = (host: string, zone: string): PlanEntry => ({
    path: ['hosts', host, 'labels', level],
    yaml: stringText(zone),
  });
  const bySubnet = hosts.flatMap(([host, zone]) => (zone === undefined ? [] : [{ host, zone }]));
  const roundRobin =
    isWidest && bySubnet.length === 0 && hosts.length > 1
      ? assignRoundRobin(cluster, new Map(hosts), zones)
      : [];
  const choiceUnlessEmpty = (answer: string, label: Template, assignments: readonly ZoneAssignment[]) => {
    const text = assignments.map(({ host, zone }) => `${host}: ${zone}`).join(', ');
    return assignments.length === 0 ? [] : [choice(answer, label, verbatim(text))];
  };
  const methodQuestion: PlanQuestion = {
    id: 'hosts',
    title: filled(messages.hosts, { level }),
    choices: [
      ...choiceUnlessEmpty('subnet', messages.subnet, bySubnet),
      ...choiceUnlessEmpty('in-turn', filled(messages.inTurn, { level }), roundRobin),
      choice('each', messages.each, filled(messages.count, { count: hosts.length })),
      unknownChoice(),
    ],
    // The guess by subnet has evidence. Round-robin follows only the order of the file, so it is never suggested.
    suggested: bySubnet.length === 0 ? 'each' : 'subnet',
    isOpen: true,
    entries: (answer) => {
      const assignments = answer === 'subnet' ? bySubnet : answer === 'in-turn' ? roundRobin : [];
      return acceptWithEntries(...assignments.map(({ host, zone }) => entry(host, zone)));
    },
  };
  const machineQuestions = hosts.map(
    ([host, guess]): PlanQuestion => ({
      id: `hosts.${host}.labels.${level}`,
      title: filled(messages.host, { level, host }),
      choices: [...zones.map((zone) => choice(zone)), unknownChoice()],
      suggested: guess ?? unknownAnswer,
      hint: messages.hostHint,
      // An open question is one that still needs an answer.
      isOpen: answers.hosts === 'each' || (answers.hosts === 'subnet' && guess === undefined),
      entries: (name) =>
        zones.includes(name) || isValidLabelValue(name)
          ? acceptWithEntries(entry(host, name))
          : refuseName(name),
    }),
  );
  return [methodQuestion, ...machineQuestions];
}

/** The roles whose location decides a verdict. */
const servingRoles: readonly string[] = ['pd', 'tidb', 'tiflash', 'tiproxy'];

/**
 * Returns the machines whose value for `level` is unknown, each with the value that its subnet suggests. A machine
 * that runs none of the `servingRoles` is included only if there is such a guess.
 */
function unlocatedHosts(cluster: Cluster, level: string): ReadonlyMap<string, string | undefined> {
  return new Map(
    [...instanceLocations(cluster)].flatMap(([instance, location]) => {
      const host = instance.host?.value;
      if (host === undefined || statedValue(instance, location, level) !== undefined) return [];
      const guess = locationsBySubnet(cluster).get(host)?.get(level);
      return guess !== undefined || servingRoles.includes(instance.role) ? [[host, guess]] : [];
    }),
  );
}

interface ZoneAssignment {
  readonly host: string;
  readonly zone: string;
}

/** Assigns the zones round-robin to the machines of each role. A machine counts for the role of its first instance. */
function assignRoundRobin(
  { instances }: Cluster,
  hosts: ReadonlyMap<string, unknown>,
  zones: readonly string[],
): ZoneAssignment[] {
  const roleOn = (host: string) => instances.find((instance) => instance.host?.value === host)?.role;
  return [...groupBy([...hosts.keys()], roleOn).values()].flatMap((roleHosts) =>
    roleHosts.map((host, index) => ({ host, zone: zones[index % zones.length] ?? '' })),
  );
}

/** Returns a choice of `count` zones with example names. No verdict depends on the names. */
function zonesChoice(count: number) {
  const names = ['zone-a', 'zone-b', 'zone-c'].slice(0, count).join(', ');
  return choice(names, filled(messages.zones, { count }), filled(messages.named, { names }));
}

/**
 * Returns the question that fills the plan's key `sites`: the zones of the Kubernetes Nodes. It is skipped if knowing
 * these zones would not help to locate any store.
 */
function sitesQuestions(cluster: Cluster): PlanQuestion[] {
  if (!wouldSitesLocateStores(cluster)) return [];
  return [
    {
      id: 'sites',
      title: messages.sites,
      choices: [zonesChoice(3), zonesChoice(2), unknownChoice()],
      suggested: unknownAnswer,
      hint: messages.sitesHint,
      isOpen: true,
      entries: (answer) => {
        const names = [...new Set(answer.split(/[\s,，、]+/).filter((name) => name !== ''))];
        const invalidName = names.find((name) => !isValidLabelValue(name));
        if (invalidName !== undefined) return refuseName(invalidName);
        // A single word is more likely a number of zones or an unfinished list than the only zone.
        if (names.length < 2) return { ok: false, problem: message(messages.fewSites) };
        return acceptWithEntries({ path: ['sites'], yaml: flowText(names.map((zone) => ({ zone }))) });
      },
    },
  ];
}

/** Returns true if a typed name can be the value of a location label. */
export function isValidLabelValue(name: string): boolean {
  return /^[\w.-]+$/.test(name);
}

/** Returns the refusal of a name that cannot be the value of a label. */
export function refuseName(name: string) {
  return { ok: false, problem: message(messages.badName, { name }) } as const;
}
