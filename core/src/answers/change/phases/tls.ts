/** Switches TLS between the components. Nodes with and without TLS cannot communicate, so all switch at once. */

import { message, tr } from '../../../base/messages/message';
import type { FieldChange } from '../../../model/difference/tiup-fields';
import { switchTls, tlsField } from '../../actions/tiup-tls';
import { allHealthy, type Phase, type RefusalKind, type StepKind } from '../runbook';
import { addScaleInSteps } from './scale-in';
import { addScaleOutSteps } from './scale-out';

const enableTlsStep: StepKind = {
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

const disableTlsStep: StepKind = {
  ...enableTlsStep,
  title: tr('Switch TLS off; the whole cluster restarts'),
};

const singlePdMemberRisk = tr(
  'TiUP switches TLS only while PD has one member. Until the others have joined again, {member} has the only copy of PD’s data.',
);

const refusals = {
  redeploysPd: {
    reason: tr(
      'This change both switches TLS and deploys a PD member anew. Regionwise does not plan the two together.',
    ),
    instead: tr(
      'Make it two changes: first deploy the members anew, without advertise_client_addr and advertise_peer_addr. Then change enable_tls.',
    ),
  },
  dead: {
    reason: tr('{subject} is down. TiUP must reach every machine to switch TLS.'),
    instead: tr('Bring it back first, or replace it. Then save the pd-ctl output again.'),
  },
} satisfies Record<string, RefusalKind>;

export function isTlsSwitch({ owner, name }: FieldChange): boolean {
  return owner === tlsField.owner && name === tlsField.key;
}

/** Adds the steps that shrink PD to one member, switch the whole cluster, and add the other members again. */
export const tlsPhase: Phase = (runbook) => {
  const { fields, kept, added, redeployed } = runbook.difference;
  const field = fields.find(isTlsSwitch);
  if (field === undefined) return;
  if (redeployed.some(([{ role }]) => role === 'pd'))
    return runbook.refuse(refusals.redeploysPd, field.name, {}, field.at);
  // TiUP must reach every machine to switch TLS, so a dead node prevents the switch. This includes a PD member that
  // would be removed first, because it could not rejoin.
  const dead = kept.filter(({ id }) => runbook.state.dead.has(id));
  if (dead.length > 0) return runbook.refuse(refusals.dead, runbook.names(dead), {}, field.at);
  const { hasTls } = runbook.sides.wanted.described;
  const [remainingMember, ...otherMembers] = [...kept, ...added].filter(
    ({ id, role }) => role === 'pd' && runbook.state.topology.servers.has(id),
  );
  if (remainingMember !== undefined && otherMembers.length > 0)
    runbook.risks.push(message(singlePdMemberRisk, { member: remainingMember.id }));
  addScaleInSteps(runbook, otherMembers);
  runbook.add({
    kind: hasTls ? enableTlsStep : disableTlsStep,
    args: {},
    commands: [switchTls(hasTls, field.newYaml), runbook.deployer.show],
    at: [field.at],
  });
  addScaleOutSteps(runbook, otherMembers);
};
