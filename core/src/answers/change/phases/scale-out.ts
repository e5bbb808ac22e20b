/**
 * Writes the steps that add new nodes, which join before old nodes leave. Source: docs.pingcap.com,
 * scale-tidb-using-tiup and scale-a-tidb-cluster.
 */

import { message, tr } from '../../../base/messages/message';
import type { Instance, Role } from '../../../input/cluster/cluster';
import { scaleOutEndsWithError } from '../../actions/dead-nodes';
import { countedNodes } from '../difference/phrases';
import type { Runbook, StepKind } from '../runbook';
import { restarting } from './server-settings';
import { wavesOf } from './waves';

const servers: StepKind = {
  title: tr('Add {nodes}'),
  before: [],
  waitFor: tr('The state of {names} is Up.'),
  ifSkipped: tr('The cluster lacks these nodes, and nothing takes over from those that leave.'),
  undo: tr('Scale them in again.'),
  minutes: 5,
};

const stores: StepKind = {
  ...servers,
  waitFor: tr('The state of {names} is Up, and the number of Regions there has stopped rising.'),
  undo: tr('Scale them in again. PD then moves their copies back.'),
};

const gateways: StepKind = {
  ...servers,
  waitFor: tr('The state of {names} is Up, and the load balancer sends connections there.'),
};

/** The restart of TiDB after the first TiProxy has joined. Source: pingcap/tiup, buildSessionCertTasks. */
const signing: StepKind = {
  ...restarting,
  title: tr('Restart TiDB one by one, so that sessions can move'),
  ifSkipped: tr('TiDB lacks the certificate that signs sessions, so TiProxy cannot move them.'),
  undo: tr('None is needed.'),
};

const ready = {
  shared: tr(
    'The scale-out also writes {keys} into the files of the old nodes. One that restarts before it leaves uses the new value.',
  ),
  machines: tr('TiUP reaches the machines over SSH, and their data directories are empty.'),
  pods: tr(
    'The Nodes have room for the Pods, no scale-in is running, and no volume claim of an earlier Pod with the same name is left.',
  ),
};

export function isStore({ role }: { readonly role: Role }): boolean {
  return role === 'tikv' || role === 'tiflash';
}

/** Adds a step that scales out instances of one role. If `waits` is true, it lasts until new stores have their data. */
export function join(book: Runbook, instances: readonly Instance[], waits = true): void {
  const [first] = instances;
  if (first === undefined) return;
  const { deployer, difference, steps, cluster } = book;
  // A Compute Node at the address of an old store does not bring that store back.
  const joins = book.nodesOf(instances.filter(({ tiflashMode }) => tiflashMode !== 'compute'));
  const { topology } = book.state;
  const dead = [...topology.servers.values()].filter(({ id }) => book.state.dead.has(id));
  const hasRole = [...topology.servers.values()].some(({ role }) => role === first.role);
  const keys = difference.inherited
    .filter(
      ({ role, key }) =>
        role === first.role &&
        difference.removed.some(
          (old) => old.role === role && !topology.maps.get(`${old.id} > config`)?.has(key),
        ),
    )
    .map(({ key }) => key);
  if (keys.length > 0 && hasRole) book.risks.push(message(ready.shared, { keys: keys.join(', ') }));
  const isGateway = first.role === 'tidb' || first.role === 'tiproxy';
  book.add({
    kind: isStore(first) && waits ? stores : isGateway ? gateways : servers,
    args: { nodes: countedNodes(difference, instances), names: book.names(instances) },
    commands: [...deployer.scaleOut(instances, steps.length + 1, wavesOf(book, instances)), deployer.show],
    before: [
      message(cluster.isKubernetes ? ready.pods : ready.machines),
      ...dead.map(({ id }) => message(scaleOutEndsWithError, { id })),
    ],
    operations: [book.operation('scaleOut', { joins, endsAtOnce: !waits })],
    at: instances.map(({ head }) => head),
  });
  const tidb = difference.kept.filter(({ role }) => role === 'tidb');
  if (first.role === 'tiproxy' && !hasRole && !cluster.isKubernetes && tidb.length > 0)
    book.add({ kind: signing, args: {}, commands: deployer.edit({}, tidb), operations: book.restart(tidb) });
}
