/** Lists the assumptions of `survive` about the cluster's state, labels and locations. */

import { type Arguments, type Message, message, type Template, tr } from '../../base/messages/message';
import { loadAssumptions } from '../../model/capacity/load-assumptions';
import { unlistedLabels } from '../../model/description/failures/levels';
import { domainOf } from '../../model/description/nodes';
import { assumed } from '../../model/sizing/assumptions';
import { listed } from '../conditions/name-lists';
import type { RulePart } from '../judge/copies/rule-parts';
import type { SurvivalModel, SurvivalModels } from '../judge/model';
import { placementAssumptions } from './placement-assumptions';

const messages = {
  classes: tr(
    'Data under {names} is answered separately, each kind as if all data were under it. The levels above are for the other data.',
  ),
  learners: tr('Learners have no vote in a quorum, and lost data is not restored from them.'),
  witnesses: tr('A witness votes and holds no data.'),
  missing: tr('The cluster is incomplete. It has no {missing}.'),
  state: tr(
    'No state of a running cluster was given, so PD uses the settings of this file and its default placement rules.',
  ),
  stateBesideRules: tr('No state of a running cluster was given, so PD uses the settings of this file.'),
  running: tr('PD’s stores and settings come from the dumps ({what}).'),
  isolationIgnored: tr(
    'isolation-level {level} is not one of the location-labels. PD refuses it, and it is ignored here.',
  ),
  labelsIgnored: tr(
    'The labels {labels} are not among PD’s location-labels, so PD ignores them when it places copies. Regionwise uses them to tell what fails together.',
  ),
  labelMissing: tr(
    '{stores} has no label {level}. PD treats it as in the same {level} as every other store. Since it may be in any, it counts as failed with each.',
  ),
  levelMissing: tr(
    'No store has a label {level}. PD cannot tell stores apart on that level, and its failures cannot be calculated.',
  ),
  podsUnknown: tr(
    'The labels {levels} come from the Kubernetes nodes and are not known here. Shares are those of a placement without them, the range covers any placement, and the loss of a whole {level} is not calculated.',
  ),
  pods: tr('Every Pod is assumed to run on its own machine. Kubernetes chooses the machines later.'),
  torn: tr(
    'The stores of {machine} have different location labels. PD treats them as several places, but one failure takes them all down.',
  ),
  caseDrift: tr(
    'Values of {level} differ only in case. PD treats them as one place when it spreads copies, and as several for isolation-level. Here they fail together.',
  ),
  placeUnknown: tr('The {level} of {role} {names} is unknown, so it is not assumed to survive.'),
  noPd: tr('The file has no PD, so it is not known whether PD serves.'),
  noTidb: tr('The file has no TiDB. It is assumed to serve.'),
  balancer: tr(
    'Clients reach TiDB through a load balancer that skips failed servers and does not fail itself.',
  ),
  room: tr('The disk usage is unknown. The disks are assumed to have room for the rebuilt copies.'),
  microservices: tr('PD’s separate {roles} services are not counted.'),
};

type Note = (template: Template, args?: Arguments) => void;

/** Returns everything that the answer of `survive` assumes, one sentence each. */
export function assumptionsOf(models: SurvivalModels): Message[] {
  const lines: Message[] = [];
  const note: Note = (template, args) => lines.push(message(template, args));
  const model = models.main;
  const { cluster, where } = model;
  if (cluster.missing.length > 0) note(messages.missing, { missing: cluster.missing.join(', ') });
  if (cluster.dumps.length > 0) note(messages.running, { what: cluster.dumps.join(', ') });
  else if (cluster.standings.replicas !== 'unknown')
    note(cluster.ruleAssumptions.length === 0 ? messages.state : messages.stateBesideRules);
  lines.push(...cluster.unknownFacts, ...cluster.commonAssumptions, ...cluster.ruleAssumptions);
  const parts = [model, ...models.others].flatMap((one) => one.parts);
  const names = models.others.flatMap(({ data }) => data.names);
  if (names.length > 0) note(messages.classes, { names: listed(names) });
  if (parts.some(({ votes }) => !votes)) note(messages.learners);
  if (parts.some(({ hasData }) => !hasData)) note(messages.witnesses);
  lines.push(...placementAssumptions(model));
  noteLabels(model, note);
  noteLocations(model, note);
  if (where.pd.length === 0) note(messages.noPd);
  if (cluster.demand.subject.isTikvAlone) note(assumed.tikvAlone);
  else note(where.tidb.length === 0 ? messages.noTidb : messages.balancer);
  lines.push(...loadAssumptions(cluster));
  if (model.refill() === undefined) note(messages.room);
  const roles = ['tso', 'scheduling'].filter((role) => cluster.nodes.some((node) => node.role === role));
  if (roles.length > 0) note(messages.microservices, { roles: roles.join(', ') });
  return lines;
}

function noteLabels(model: SurvivalModel, note: Note): void {
  const { cluster, where, levels } = model;
  const locationLabels = cluster.levels;
  if (cluster.refusedIsolation !== undefined)
    note(messages.isolationIgnored, { level: cluster.refusedIsolation });
  const unlisted = unlistedLabels(locationLabels, where);
  if (unlisted.length > 0 && cluster.standings.locationLabels !== 'unknown')
    note(messages.labelsIgnored, { labels: unlisted.join(', ') });
  const pods = where.stores.filter(({ address }) => address === undefined);
  const unknown = locationLabels.filter((level) => pods.some((node) => domainOf(node, level) === undefined));
  if (model.labelsUnknown)
    note(messages.podsUnknown, { levels: unknown.join(', '), level: unknown[0] ?? '' });
  if (pods.length > 0) note(messages.pods);
  for (const level of cluster.standings.storeLabels === 'unknown' ? [] : locationLabels) {
    const lacking = where.stores.filter((node) => {
      return node.address !== undefined && domainOf(node, level) === undefined;
    });
    if (lacking.length === 0) continue;
    if (lacking.length === where.stores.length) note(messages.levelMissing, { level });
    else note(messages.labelMissing, { stores: listed(lacking.map(({ id }) => id)), level });
  }
  for (const [store] of model.tornMachines) {
    const machine = where.stores[store ?? -1]?.machineName;
    if (machine !== undefined) note(messages.torn, { machine });
  }
  for (const part of model.parts) {
    const isolated = levels.find(({ level }) => level === part.locations.levels[part.isolationIndex]);
    if (isolated !== undefined && hasCaseDrift(part)) note(messages.caseDrift, { level: isolated.level });
  }
}

/** Returns true if two label values are one location for PD's score but two locations for its isolation level. */
function hasCaseDrift({ locations, isolationIndex }: RulePart): boolean {
  const tuples = locations.values.map((values) => JSON.stringify(values.slice(0, isolationIndex + 1)));
  const folded = new Set(tuples.map((tuple) => tuple.toLowerCase()));
  return isolationIndex >= 0 && folded.size < new Set(tuples).size;
}

function noteLocations({ where, levels }: SurvivalModel, note: Note): void {
  for (const kind of ['pd', 'tidb'] as const) {
    const stated = new Set<string>();
    for (const { level, domains } of levels) {
      const unknown = [...new Set(domains.flatMap(({ perhaps }) => perhaps[kind]))].sort((a, b) => a - b);
      const names = unknown.flatMap((index) => where[kind][index]?.name ?? []);
      // A node in an unknown zone is also in an unknown rack, so it is reported only once.
      if (unknown.length === 0 || stated.has(names.join())) continue;
      stated.add(names.join());
      note(messages.placeUnknown, { role: kind === 'pd' ? 'PD' : 'TiDB', names: listed(names), level });
    }
  }
}
