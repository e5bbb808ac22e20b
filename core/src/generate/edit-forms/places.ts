/** The forms about places: the name of one, the zones of unplaced machines, and the application's zone. */

import { groupBy } from '../../base/collections/maps';
import { message, tr } from '../../base/messages/message';
import { splitPath } from '../../base/text/label-path';
import { isWithinZone } from '../../input/cluster/level-names';
import { domainOf } from '../../model/description/nodes';
import type { Proposal } from '../../workspace/proposal/proposal';
import { descriptionOf } from '../../workspace/proposal/proposal';
import { writtenAt } from '../plan/field';
import { columnLevelOf, locationOf, machinesOf } from '../reshape/locations';
import { itemsOf } from '../reshape/operands';
import {
  type EditField,
  type EditForm,
  type FormSubmit,
  nameOptions,
  nameProblem,
  plain,
  stepFor,
  type Typed,
} from './edit-form';
import { notGiven } from './hardware-fields';

const messages = {
  change: tr('Set'),
  name: tr('Name'),
  rename: tr('Rename'),
  leaders: tr('Keep the leaders here'),
  remove: tr('Remove with all its machines'),
  namesakes: tr('Every {level} that is named {name} gets the new name.'),
  unplaced: tr('Location unknown'),
  where: tr('In which zones are these machines?'),
  zones: tr('Zones'),
  dealt: tr('The machines are assigned to the zones in turn. Drag a machine afterwards to correct its zone.'),
  application: tr('Application'),
  runs: tr('Where does it run?'),
  site: tr('Site'),
};

const setting = (stepsOf: FormSubmit['stepsOf']) => [{ id: 'set', label: message(messages.change), stepsOf }];

/** Returns the form of a place such as `zone=z1/rack=r2`. */
export function placeForm(proposal: Proposal, path: string): EditForm | undefined {
  const { kind: level, value: name } = splitPath(path, descriptionOf(proposal).levels).at(-1) ?? {};
  if (level === undefined || name === undefined) return undefined;
  const stepsOf = (typed: Typed) => stepFor(typed, 'name', (text) => `rename ${level}=${name} ${text}`);
  return {
    title: plain(`${level} ${name}`),
    fields: [{ id: 'name', label: message(messages.name), value: name, width: 15, problemOf: nameProblem }],
    submits: [{ id: 'set', label: message(messages.rename), stepsOf }],
    choices: [
      ...(isWithinZone(level) ? [] : [{ edit: `leaders ${path}`, title: message(messages.leaders) }]),
      { edit: `remove ${path}`, title: message(messages.remove) },
    ],
    hint: isWithinZone(level) ? message(messages.namesakes, { level, name }) : undefined,
  };
}

/** Returns the form that gives zones to all machines that the picture has in none. */
export function unplacedForm(proposal: Proposal): EditForm | undefined {
  const described = descriptionOf(proposal);
  const level = columnLevelOf(described) ?? 'zone';
  const unplaced = machinesOf(described.nodes)
    .filter((nodes) => nodes.every((node) => locationOf(node, [level])[level] === undefined))
    .flat();
  if (unplaced.length === 0) return undefined;
  const byRole = groupBy(described.nodes, ({ role }) => role);
  const operands = [...groupBy(unplaced, ({ role }) => role)].flatMap(([role, nodes]) =>
    nodes.length === byRole.get(role)?.length
      ? role
      : nodes.map(({ machineName }) => `machine=${machineName}`),
  );
  const machines = unplaced.length === described.nodes.length ? 'all' : [...new Set(operands)].join();
  const known = [...new Set(described.nodes.flatMap((node) => domainOf(node, level) ?? []))];
  const field: EditField = {
    id: 'zones',
    label: message(messages.zones),
    value: known.join(', '),
    placeholder: plain('a, b, c'),
    width: 24,
    isRequired: true,
    problemOf: (text) => itemsOf(text).flatMap((name) => nameProblem(name) ?? [])[0],
  };
  return {
    title: message(messages.unplaced),
    question: message(messages.where),
    fields: [field],
    submits: setting(({ zones = field.value }) => [
      { field: field.id, edit: `place ${machines} ${level}=${itemsOf(zones).join()}` },
    ]),
    hint: message(messages.dealt),
  };
}

export function applicationForm(proposal: Proposal): EditForm {
  const value = writtenAt(proposal.plan, 'workload.zone');
  const names = [value, ...descriptionOf(proposal).network.sites.all.map(({ name }) => name)].filter(Boolean);
  return {
    title: message(messages.application),
    question: message(messages.runs),
    fields: [
      {
        id: 'zone',
        label: message(messages.site),
        value,
        placeholder: notGiven,
        options: nameOptions(names),
      },
    ],
    submits: setting((typed) => stepFor(typed, 'zone', (text) => `set workload.zone=${text}`)),
  };
}
