/** The form with which *Apply* asks for the addresses of the new machines. */

import { groupBy } from '../../base/collections/maps';
import { roleName } from '../../base/facts/roles';
import { type Message, message, tr } from '../../base/messages/message';
import { type Result, refused } from '../../base/result';
import { isWithinZone } from '../../input/cluster/level-names';
import { isStandIn, standInsOf } from '../../input/cluster/stand-ins';
import type { Description } from '../../model/description/describe';
import type { Node } from '../../model/description/nodes';
import type { Proposal } from '../../workspace/proposal/proposal';
import { descriptionOf } from '../../workspace/proposal/proposal';
import { isAddress } from '../../workspace/rename/machine';
import { addressDoubts } from '../reshape/caveats';
import { locationOf, machinesOf, placeLevelsOf, storesOf } from '../reshape/locations';
import { readAddressList } from './address-list';
import { type EditForm, type Filled, plain, stepFor } from './edit-form';

const messages = {
  title: tr('New machines'),
  question: tr('What are their addresses? You can paste a list into the first field.'),
  hint: tr('An empty field keeps its placeholder, and the topology has a warning until you replace it.'),
  apply: tr('Write the files'),
  address: tr('Type one IP address or host name, without a port.'),
  surplus: tr(
    'Nothing was pasted, because the list has more addresses ({count}) than there are fields from here on ({fields}).',
  ),
  otherSite: tr(
    'Nothing was pasted, because the list puts {address} in {site}, but it would go to {machine}.',
  ),
  filled: tr('Addresses pasted: {count} of {fields}. Check that each stands beside its site.'),
};

export function addressProblem(text: string): Message | undefined {
  return isAddress(text) ? undefined : message(messages.address);
}

interface NewMachine {
  /** The stand-in. */
  readonly id: string;
  /** The values of its location labels, from coarse to fine. */
  readonly place: readonly string[];
  readonly label: string;
}

/** Returns the form with a field for each stand-in that the proposal adds, in the order of the file. */
export function addressesForm(proposal: Proposal): EditForm {
  const described = descriptionOf(proposal);
  const [levels, old] = [placeLevelsOf(described), standInsOf(proposal.today.cluster)];
  const added = described.nodes.filter(
    ({ machineName }) => isStandIn(machineName) && !old.includes(machineName),
  );
  const machines = inFileOrder(described, added).map((nodes): NewMachine => {
    const place = Object.values<string>(Object.assign({}, ...nodes.map((node) => locationOf(node, levels))));
    const roles = [...new Set(nodes.map(({ role }) => roleName(role)))];
    const label = [roles.join(' + '), place.join(' / ')].filter(Boolean).join(' · ');
    return { id: nodes[0].machineName, place, label };
  });
  const fields = machines.map(({ id, label }) => ({
    id,
    label: plain(label),
    value: '',
    placeholder: plain(id),
    width: 22,
    problemOf: addressProblem,
  }));
  return {
    title: message(messages.title),
    question: message(messages.question),
    fields,
    submits: [
      {
        id: 'apply',
        label: message(messages.apply),
        stepsOf: (typed) => fields.flatMap(({ id }) => stepFor(typed, id, (text) => `rename ${id} ${text}`)),
      },
    ],
    hint: message(messages.hint),
    spread: (field, text) => spreadOver(machines, field, text),
    doubtsOf: (typed, after) => {
      const doubts = addressDoubts(after);
      return fields.flatMap(({ id }) => {
        const text = doubts.get(typed[id] ?? '');
        return text === undefined ? [] : { field: id, text };
      });
    },
  };
}

/**
 * Returns the machines of some nodes role by role, as the file has them. `add` appends its machines site by site in the
 * order of the alphabet. Such blocks take the order in which the file first names their sites, as a user's list does.
 */
function inFileOrder(described: Description, nodes: readonly Node[]) {
  const levels = placeLevelsOf(described).filter((level, index) => index === 0 || !isWithinZone(level));
  const siteOf = (node: Node) => JSON.stringify(locationOf(node, levels)).toLowerCase();
  const sites = [...new Set([...storesOf(described), ...nodes].map(siteOf))];
  return [...groupBy(machinesOf(nodes), ([{ role }]) => role).values()].flatMap((machines) => {
    const blocks = groupBy(machines, ([node]) => siteOf(node));
    const isInBlocks = [...blocks.values()].flat().every((machine, index) => machine === machines[index]);
    return isInBlocks ? sites.flatMap((site) => blocks.get(site) ?? []) : machines;
  });
}

function spreadOver(machines: readonly NewMachine[], field: string, text: string): Result<Filled> {
  const list = readAddressList(text);
  if (!list.ok) return list;
  const targets = machines.slice(
    Math.max(
      0,
      machines.findIndex(({ id }) => id === field),
    ),
  );
  const counts = { count: list.result.length, fields: targets.length };
  const sites = new Set(machines.flatMap(({ place }) => place.map((name) => name.toLowerCase())));
  const filled: Record<string, string> = {};
  for (const [index, { address, remarks }] of list.result.entries()) {
    const machine = targets[index];
    if (machine === undefined) return refused(messages.surplus, counts);
    const own = machine.place.map((name) => name.toLowerCase());
    const site = remarks.find((word) => sites.has(word.toLowerCase()) && !own.includes(word.toLowerCase()));
    if (site !== undefined) return refused(messages.otherSite, { address, site, machine: machine.label });
    filled[machine.id] = address;
  }
  return { ok: true, result: { filled, note: message(messages.filled, counts) } };
}
