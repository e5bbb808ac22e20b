/** The question that a layout asks before it keeps or removes machines. */

import { roleName } from '../../base/facts/roles';
import { message, tr } from '../../base/messages/message';
import type { Description } from '../../model/description/describe';
import { domainOf, type Node } from '../../model/description/nodes';
import type { Proposal } from '../../workspace/proposal/proposal';
import { descriptionOf } from '../../workspace/proposal/proposal';
import { exampleRegions, layoutNames, type NamedLayout, namedLayouts } from '../new/named-layouts';
import { writtenAt } from '../plan/field';
import { zoneObjectiveEdits } from '../reshape/caveats';
import { farByTimeouts } from '../reshape/layouts/settings';
import { siteLevelsOf, storesHaveNoSite, valueCount } from '../reshape/layouts/site-levels';
import { machinesOf } from '../reshape/locations';
import { dealtOut } from '../reshape/place';
import {
  type EditField,
  type EditForm,
  nameOptions,
  nameProblem,
  plain,
  stepFor,
  type Typed,
} from './edit-form';
import { notGiven } from './hardware-fields';
import { roundTrip } from './link';

const messages = {
  where: tr('Where are today’s {count} machines?'),
  spread: tr('They are in three sites already, or not set up yet. I will assign them.'),
  together: tr('They are all in one site. Replace some with machines in two other sites.'),
  far: tr('Which site is far away?'),
  unplaced: tr(
    'The zone of these machines is unknown. If you leave one open, the layout keeps that machine.',
  ),
  guessed: tr('These zones are guessed from the subnets. Correct any that is wrong.'),
  farSite: tr('{zone} (far)'),
  application: tr('The application runs in'),
  propose: tr('Propose'),
};

const siteNames = ['z1', 'z2', 'z3'];

/** Returns the form of a layout. It has no fields if the files leave nothing open. */
export function layoutForm(proposal: Proposal, key: string): EditForm | undefined {
  const name = layoutNames.find((one) => one === key);
  if (name === undefined) return undefined;
  const [layout, described] = [namedLayouts[name], descriptionOf(proposal)];
  const count = machinesOf(described.nodes).length;
  const hasNoSite = storesHaveNoSite(described);
  const where: EditField | undefined =
    hasNoSite && count >= 3
      ? {
          id: 'where',
          value: '',
          isRequired: true,
          options: (['spread', 'together'] as const).map((value) => ({
            value,
            label: message(messages[value]),
          })),
        }
      : undefined;
  const far = layout.hasFarCity && !hasNoSite ? farField(proposal, layout) : undefined;
  const trip = layout.regions.length > 1 ? roundTrip(proposal, 'region') : undefined;
  const sorting = where ? sortingFields(described, layout) : [];
  const { region = '', zone: level = 'zone' } = siteLevelsOf(described, layout);
  // Today's cluster is not asked to survive the loss of its only city, so the proposal is not either.
  const objective =
    layout.hasFarCity && (where || !hasNoSite) && valueCount(described, region) < 2
      ? zoneObjectiveEdits(proposal, level)
      : [];
  const unplaced = hasNoSite || described.isKubernetes ? [] : unplacedFields(described, level);
  const application = layout.level === 'region' ? applicationField(proposal, level, hasNoSite) : undefined;
  const placeOf = (zones: readonly string[]) => {
    const regions = zones.map((zone) => exampleRegions[siteNames.indexOf(zone)]);
    return `${layout.level === 'region' ? `region=${regions} ` : ''}zone=${zones}`;
  };
  // The places come first, because the layout removes the machines that a site has too many of.
  const placing = (typed: Typed) => [
    { field: 'where', edit: `place all ${placeOf(siteNames)}` },
    ...sorting.flatMap(({ id }) => stepFor(typed, id, (zone) => `place ${id} ${placeOf([zone])}`)),
  ];
  const stepsOf = (typed: Typed) => {
    const isSpread = typed.where === 'spread';
    const farName = layout.hasFarCity && (isSpread ? siteNames.at(-1) : (typed.far ?? far?.value));
    return [
      ...(isSpread ? placing(typed) : []),
      ...(typed.where === 'together' ? [{ field: 'where', edit: `place all zone=${siteNames[0]}` }] : []),
      ...unplaced.flatMap(({ id, value }) => {
        const zone = typed[id] ?? value;
        return zone === '' ? [] : { field: id, edit: `place ${id} ${level}=${zone}` };
      }),
      ...(trip?.stepsOf(typed) ?? []),
      ...stepFor(typed, 'application', (zone) => `set workload.zone=${zone}`),
      ...objective.map((edit) => ({ edit })),
      { field: far?.id, edit: farName ? `layout ${name} far=${farName}` : `layout ${name}` },
    ];
  };
  return {
    title: message(layout.title),
    question: where ? message(messages.where, { count }) : far && message(messages.far),
    fields: [where, ...sorting, far, application, trip?.field, ...unplaced].filter(
      (field) => field !== undefined,
    ),
    submits: [{ id: 'set', label: message(messages.propose), stepsOf }],
    hint:
      unplaced.length > 0
        ? message(unplaced.some(({ value }) => value) ? messages.guessed : messages.unplaced)
        : undefined,
  };
}

/** Offers the cities if there are several, and otherwise the zones. Only raised election timeouts choose one in advance. */
function farField(proposal: Proposal, layout: NamedLayout): EditField {
  const described = descriptionOf(proposal);
  const { region = '', zone = 'zone' } = siteLevelsOf(described, layout);
  const optionsOn = (level: string) =>
    nameOptions(described.nodes.flatMap((node) => domainOf(node, level) ?? []));
  const level = optionsOn(region).length > 1 ? region : zone;
  const options = optionsOn(level).length > 1 ? optionsOn(level) : [];
  const value = (options.length > 0 && farByTimeouts(proposal, level)) || '';
  return { id: 'far', value, options, takesNewName: true, isRequired: true, problemOf: nameProblem };
}

/** The best place for the leaders depends on this site. The layout may give today's zones to other regions, but keeps their names. */
function applicationField(proposal: Proposal, level: string, hasNoSite: boolean): EditField {
  const value = writtenAt(proposal.plan, 'workload.zone');
  const zones = hasNoSite
    ? siteNames
    : descriptionOf(proposal).nodes.flatMap((node) => domainOf(node, level) ?? []);
  const options = nameOptions([value, ...zones].filter(Boolean));
  return { id: 'application', label: message(messages.application), value, placeholder: notGiven, options };
}

/** Returns a field for the site of each machine. It starts with the site that `place all` gives that machine. */
function sortingFields({ nodes }: Description, { hasFarCity }: NamedLayout): EditField[] {
  const turns = dealtOut(nodes, siteNames.length);
  const options = siteNames.map((zone) => ({
    value: zone,
    label: hasFarCity && zone === siteNames.at(-1) ? message(messages.farSite, { zone }) : plain(zone),
  }));
  return machinesOf(nodes).map((machine) => ({
    ...fieldFor(machine),
    value: siteNames[turns.get(machine[0].machineName) ?? 0] ?? '',
    options,
    followsFirstAnswer: true,
  }));
}

/** Returns an optional field for each machine that a layout counts, but whose zone no file states. It starts with the guess. */
function unplacedFields({ nodes }: Description, level: string): EditField[] {
  const options = nameOptions(nodes.flatMap((node) => domainOf(node, level) ?? []));
  return machinesOf(
    options.length > 0 ? nodes.filter(({ role }) => ['tikv', 'pd', 'tidb'].includes(role)) : [],
  )
    .filter((machine) => machine.every((node) => domainOf(node, level) === undefined))
    .map((machine) => {
      const value = machine[0].likelyDomains?.get(level) ?? '';
      // The user can take a guess back.
      const open = value === '' ? [] : [{ value: '', label: notGiven }];
      return { ...fieldFor(machine), value, placeholder: notGiven, options: [...options, ...open] };
    });
}

function fieldFor([{ machineName, role }, other]: readonly [Node, ...Node[]]) {
  return {
    id: `machine=${machineName}`,
    label: plain(other ? machineName : `${roleName(role)} ${machineName}`),
  };
}
