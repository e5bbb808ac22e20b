/** Lists what the `survive` command assumes about the cluster's state, labels and locations. */

import { type Message, type MessageArguments, message, type Template, tr } from '../../base/messages/message';
import { abbreviatedList } from '../../base/messages/name-lists';
import { labelValueIn } from '../../engines/placement/store/label';
import { loadAssumptions } from '../../model/capacity/load-assumptions';
import { unlistedLabels } from '../../model/description/failures/levels';
import { domainOf } from '../../model/description/nodes';
import { assumptionTexts } from '../../model/sizing/assumptions';
import type { RulePart } from '../judge/copies/rule-parts';
import { canRefill, type SurvivalModel, type SurvivalModels } from '../judge/model';
import { tooManyLinks } from './links/limit';
import { placementAssumptions } from './placement-assumptions';

const messages = {
  classes: tr(
    'Data under {names} is evaluated separately, as if each set of rules applied to all data. The levels above are for the other data.',
  ),
  learners: tr('Learners have no vote in a quorum, and lost data is not restored from them.'),
  witnesses: tr('A witness votes and holds no data.'),
  missing: tr('The cluster is incomplete. It has no {missing}.'),
  noDump: tr(
    'No state of a running cluster was given, so PD uses the settings of this file and its default placement rules.',
  ),
  noDumpButRules: tr('No state of a running cluster was given, so PD uses the settings of this file.'),
  fromDumps: tr('PD’s stores and settings come from the pd-ctl output ({what}).'),
  isolationIgnored: tr(
    'isolation-level {level} is not one of the location-labels. PD refuses it, and it is ignored here.',
  ),
  labelsIgnored: tr(
    'The labels {labels} are not among PD’s location-labels, so PD ignores them when it places replicas. Regionwise uses them to tell what fails together.',
  ),
  labelMissing: tr(
    '{stores} has no label {level}. PD treats it as in the same {level} as every other store. Since it may be in any, it counts as failed with each.',
  ),
  levelMissing: tr(
    'No store has a label {level}. PD cannot tell stores apart on that level, and its failures cannot be calculated.',
  ),
  podsUnknown: tr(
    'The labels {levels} come from the Kubernetes nodes and are not known here. The percentages assume a placement without them, the range covers any placement, and the loss of a whole {level} is not calculated.',
  ),
  pods: tr('Every Pod is assumed to run on its own machine. Kubernetes chooses the machines later.'),
  torn: tr(
    'The stores of {machine} have different location labels. PD treats them as several locations, but one failure takes them all down.',
  ),
  caseDrift: tr(
    'Values of {level} differ only in case. PD treats them as one location when it spreads replicas, and as several for isolation-level. Here they fail together.',
  ),
  locationUnknown: tr('The {level} of {role} {names} is unknown, so it is not assumed to survive.'),
  noPd: tr('The file has no PD, so it is not known whether PD serves.'),
  noTidb: tr('The file has no TiDB. It is assumed to serve.'),
  balancer: tr(
    'Clients reach TiDB through a load balancer that skips failed servers and does not fail itself.',
  ),
  room: tr('The disk usage is unknown. The disks are assumed to have room for the rebuilt replicas.'),
  microservices: tr('PD’s separate {roles} services are not counted.'),
};

/** Adds one sentence to the list of assumptions. */
type Note = (template: Template, args?: MessageArguments) => void;

/** Returns everything that the answer of `survive` assumes, one sentence each. */
export function assumptionsOf(models: SurvivalModels): Message[] {
  const assumptions: Message[] = [];
  const note: Note = (template, args) => assumptions.push(message(template, args));
  // Each data class has its own model. `main` is for the ordinary data, and `others` for data with special rules.
  const model = models.main;
  const { described, byRole } = model;
  if (described.missing.length > 0) note(messages.missing, { missing: described.missing.join(', ') });
  if (described.dumps.length > 0) note(messages.fromDumps, { what: described.dumps.join(', ') });
  else if (described.standings.replicas !== 'unknown')
    note(described.ruleAssumptions.length === 0 ? messages.noDump : messages.noDumpButRules);
  assumptions.push(...described.unknownFacts, ...described.commonAssumptions, ...described.ruleAssumptions);
  // A rule part stands for the copies that one placement rule asks for.
  const ruleParts = [model, ...models.others].flatMap((one) => one.ruleParts);
  const classNames = models.others.flatMap(({ dataClass }) => dataClass.names);
  if (classNames.length > 0) note(messages.classes, { names: abbreviatedList(classNames) });
  if (ruleParts.some(({ votes }) => !votes)) note(messages.learners);
  if (ruleParts.some(({ hasData }) => !hasData)) note(messages.witnesses);
  assumptions.push(...placementAssumptions(model));
  noteLabels(model, note);
  noteLocations(model, note);
  if (byRole.pd.length === 0) note(messages.noPd);
  if (described.demand.subject.isTikvAlone) note(assumptionTexts.tikvAlone);
  else note(byRole.tidb.length === 0 ? messages.noTidb : messages.balancer);
  assumptions.push(...loadAssumptions(described));
  // `refill` simulates whether the lost copies find room. It returns undefined if the data or the disks are unknown.
  if (!canRefill(model.described)) note(messages.room);
  const roles = ['tso', 'scheduling'].filter((role) => described.nodes.some((node) => node.role === role));
  if (roles.length > 0) note(messages.microservices, { roles: roles.join(', ') });
  return [...assumptions, tooManyLinks(described) ?? []].flat();
}

/** Notes the location labels that are ignored, missing or inconsistent. */
function noteLabels(model: SurvivalModel, note: Note): void {
  const { described, byRole, levels } = model;
  const locationLabels = described.levels;
  if (described.refusedIsolation !== undefined)
    note(messages.isolationIgnored, { level: described.refusedIsolation });
  const unlisted = unlistedLabels(locationLabels, byRole);
  if (unlisted.length > 0 && described.standings.locationLabels !== 'unknown')
    note(messages.labelsIgnored, { labels: unlisted.join(', ') });
  // Only a Pod has no address.
  const pods = byRole.stores.filter(({ address }) => address === undefined);
  const unknownPodLabels = locationLabels.filter((level) =>
    pods.some((node) => domainOf(node, level) === undefined),
  );
  if (model.labelsUnknown && unknownPodLabels.length > 0)
    note(messages.podsUnknown, { levels: unknownPodLabels.join(', '), level: unknownPodLabels[0] ?? '' });
  if (pods.some(({ kubernetesNode }) => kubernetesNode === undefined)) note(messages.pods);
  for (const level of described.standings.storeLabels === 'unknown' ? [] : locationLabels) {
    const unlabelledStores = byRole.stores.filter((node) => {
      return node.address !== undefined && domainOf(node, level) === undefined;
    });
    // The plan may locate a store, but PD sees only its labels.
    const isSeen = byRole.stores.some(
      ({ address, labels }) => address === undefined || labelValueIn(labels, level) !== '',
    );
    if (!isSeen && byRole.stores.length > 0) note(messages.levelMissing, { level });
    else if (unlabelledStores.length > 0)
      note(messages.labelMissing, { stores: abbreviatedList(unlabelledStores.map(({ id }) => id)), level });
  }
  // A torn machine has stores with different location labels.
  for (const [store] of model.tornMachines) {
    const machine = byRole.stores[store ?? -1]?.machineName;
    if (machine !== undefined) note(messages.torn, { machine });
  }
  for (const part of model.ruleParts) {
    const isolationLevel = levels.find(({ level }) => level === part.locations.levels[part.isolationIndex]);
    if (isolationLevel !== undefined && hasCaseDrift(part))
      note(messages.caseDrift, { level: isolationLevel.level });
  }
}

/**
 * Returns true if two locations differ only in case, down to the isolation level, such as `zone=a` and `zone=A`. PD
 * treats them as one location when it spreads copies, but as two when it enforces `isolation-level`.
 */
function hasCaseDrift({ locations, isolationIndex }: RulePart): boolean {
  const tuples = locations.values.map((values) => JSON.stringify(values.slice(0, isolationIndex + 1)));
  const lowerCased = new Set(tuples.map((tuple) => tuple.toLowerCase()));
  return isolationIndex >= 0 && lowerCased.size < new Set(tuples).size;
}

/** Notes the PD members and TiDB servers whose location is unknown. */
function noteLocations({ byRole, levels }: SurvivalModel, note: Note): void {
  for (const role of ['pd', 'tidb'] as const) {
    const reported = new Set<string>();
    for (const { level, domains } of levels) {
      const unlocatedIndexes = [
        ...new Set(domains.flatMap(({ possibleMembers }) => possibleMembers[role])),
      ].sort((a, b) => a - b);
      const nodeNames = unlocatedIndexes.flatMap((index) => byRole[role][index]?.name ?? []);
      // A node in an unknown zone is also in an unknown rack, so it is reported only once.
      if (unlocatedIndexes.length === 0 || reported.has(nodeNames.join())) continue;
      reported.add(nodeNames.join());
      note(messages.locationUnknown, {
        role: role === 'pd' ? 'PD' : 'TiDB',
        names: abbreviatedList(nodeNames),
        level,
      });
    }
  }
}
