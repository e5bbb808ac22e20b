/** The form with which *Apply* asks for the addresses of the new machines. */

import { roleName } from '../../base/facts/roles';
import { type Message, message, tr } from '../../base/messages/message';
import { isStandIn, standInsOf } from '../../input/cluster/stand-ins';
import type { Proposal } from '../../workspace/proposal/proposal';
import { isAddress } from '../../workspace/rename/machine';
import { locationOf, machinesOf, placeLevelsOf } from '../reshape/locations';
import { described } from '../reshape/steps';
import { type EditForm, plain, stepFor } from './edit-form';

const messages = {
  title: tr('New machines'),
  question: tr('What are their addresses? You can paste a list into the first field.'),
  hint: tr('An empty field keeps its stand-in, and the topology has a warning until you replace it.'),
  apply: tr('Write the files'),
  address: tr('Type one IP address or host name, without a port.'),
};

export function addressProblem(text: string): Message | undefined {
  return isAddress(text) ? undefined : message(messages.address);
}

/** Returns the form with a field for each stand-in that the proposal adds. Like machines of one place stand together. */
export function addressesForm(proposal: Proposal): EditForm {
  const cluster = described(proposal);
  const [levels, old] = [placeLevelsOf(cluster), standInsOf(proposal.today.cluster)];
  const added = cluster.nodes.filter(
    ({ machineName }) => isStandIn(machineName) && !old.includes(machineName),
  );
  const fields = machinesOf(added)
    .map((nodes) => {
      const place = Object.values(Object.assign({}, ...nodes.map((node) => locationOf(node, levels))));
      const roles = [...new Set(nodes.map(({ role }) => roleName(role)))];
      return {
        id: nodes[0].machineName,
        text: [roles.join(' + '), place.join(' / ')].filter(Boolean).join(' · '),
      };
    })
    .sort((a, b) => Number(a.text > b.text) - Number(a.text < b.text))
    .map(({ id, text }) => ({
      id,
      label: plain(text),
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
  };
}
