/** Switches TLS between the components. Nodes with and without TLS cannot communicate, so all switch at once. */

import { message, tr } from '../../../base/messages/message';
import { switchTls, tlsField } from '../../actions/tiup-tls';
import type { FieldChange } from '../difference/tiup-fields';
import { allHealthy, type Phase, type RefusalKind, type StepKind } from '../runbook';
import { leave } from './scale-in';
import { join } from './scale-out';

const enabling: StepKind = {
  title: tr('Switch TLS on; the whole cluster restarts'),
  before: [
    allHealthy,
    tr('A maintenance window has begun, and the applications have stopped.'),
    tr(
      'Backups, changefeeds and your own tools are ready for the new scheme of PD’s address. With TLS they need the client certificate that tiup cluster display names.',
    ),
  ],
  waitFor: tr('All nodes are Up again.'),
  ifSkipped: tr('TLS stays as it is: tiup cluster edit-config cannot change enable_tls.'),
  undo: tr('Switch it back while PD has one member. The cluster stops again.'),
  bottleneck: tr('the stop and the start of all nodes'),
  effect: tr('The cluster serves nothing until all nodes have started again.'),
  stopsCluster: true,
  minutes: 10,
};

const disabling: StepKind = {
  ...enabling,
  title: tr('Switch TLS off; the whole cluster restarts'),
};

const oneMember = tr(
  'TiUP switches TLS only while PD has one member. Until the others have joined again, {member} has the only copy of PD’s data.',
);

const refusals = {
  members: {
    reason: tr(
      'This change both switches TLS and deploys a PD member anew. Regionwise does not plan the two together.',
    ),
    instead: tr(
      'Make it two changes: first deploy the members anew, without advertise_client_addr and advertise_peer_addr. Then change enable_tls.',
    ),
  },
  dead: {
    reason: tr('{subject} is down. TiUP must reach every machine to switch TLS.'),
    instead: tr('Bring it back first, or replace it. Then take new dumps.'),
  },
} satisfies Record<string, RefusalKind>;

export function isTlsSwitch({ owner, name }: FieldChange): boolean {
  return owner === tlsField.owner && name === tlsField.key;
}

/** Adds the steps that shrink PD to one member, switch the whole cluster, and add the other members again. */
export const tls: Phase = (book) => {
  const { fields, kept, added, redeployed } = book.difference;
  const field = fields.find(isTlsSwitch);
  if (field === undefined) return;
  if (redeployed.some(([{ role }]) => role === 'pd'))
    return book.refuse(refusals.members, field.name, {}, field.at);
  // A dead member would be forced out, and could not join again.
  const dead = kept.filter(({ id }) => book.state.dead.has(id));
  if (dead.length > 0) return book.refuse(refusals.dead, book.names(dead), {}, field.at);
  const { hasTls } = book.sides.wanted.description;
  const [member, ...others] = [...kept, ...added].filter(
    ({ id, role }) => role === 'pd' && book.state.topology.servers.has(id),
  );
  if (member !== undefined && others.length > 0) book.risks.push(message(oneMember, { member: member.id }));
  leave(book, others);
  book.add({
    kind: hasTls ? enabling : disabling,
    args: {},
    commands: [switchTls(hasTls, field.written), book.deployer.show],
    at: [field.at],
  });
  join(book, others);
};
