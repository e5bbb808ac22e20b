/** Finds why the running cluster cannot take a step now. The same step may be safe later, once a dead node has left. */

import type { Role } from '../../../base/facts/roles';
import { type Arguments, type Message, tr, type Wording } from '../../../base/messages/message';
import type { Place } from '../../../base/text/tree/node';
import type { Node } from '../../../model/description/nodes';
import { holdsRegions, refusedLabelKeys } from '../../../model/description/stores';
import type { Operation } from '../../../simulator/simulation/script/script';
import type { ClusterState } from '../../actions/action';
import type { Difference } from '../difference/difference';
import type { RefusalKind } from '../refusal-kind';
import type { Sides } from '../sides';
import type { DeadNodes } from './dead-machines';
import { storeAhead } from './store-versions';

const refusals = {
  deadStore: {
    reason: tr(
      '{subject} is down. A restart, a scale-in or fewer replicas could now cost Regions their quorum.',
    ),
    instead: tr('Bring it back first, or scale it in as a change of its own. Then take new dumps.'),
  },
  deadPd: {
    reason: tr(
      'The PD member {subject} is down. A restart or a change of members could now cost PD its majority.',
    ),
    instead: tr('Bring it back first, or replace it as a change of its own. Then take new dumps.'),
  },
  doubtful: {
    reason: tr(
      'No dump shows whether {subject} is up, and another node of its machine is down. The safe order depends on that.',
    ),
    instead: tr('Save the output of `pd-ctl {dump}` as {dump}.json beside the other dumps.'),
  },
  offline: {
    reason: tr(
      '{subject} is still Offline. Two stores of one Region would leave together, and volumes do not grow meanwhile.',
    ),
    instead: tr('Wait until it is Tombstone, then take new dumps.'),
  },
  member: {
    reason: tr('{subject} is a PD member already, and only the old file lacks it. A scale-out would fail.'),
    instead: tr('Add it to the old file.'),
  },
  ahead: {
    reason: tr(
      '{subject} runs {found}, and the old file says {stated}. Nodes could restart in a version that this plan has not checked.',
    ),
    instead: tr(
      'If an upgrade to {found} broke off, finish it first, as a change of its own. If the file is old, correct its version.',
    ),
  },
  strict: {
    reason: tr(
      'strictly-match-label is on, so PD would refuse {subject}: its labels differ from location-labels in {keys}.',
    ),
    instead: tr('Give it exactly the location labels, or switch strictly-match-label off.'),
  },
} satisfies Record<string, RefusalKind>;

export interface Obstacle {
  readonly kind: RefusalKind;
  readonly subject: Wording;
  readonly args: Arguments;
}

/** The plan as written so far. */
interface Progress {
  readonly sides: Sides;
  readonly difference: Difference;
  readonly deadNodes: DeadNodes;
  readonly start: ClusterState;
  readonly state: ClusterState;
  readonly names: (nodes: readonly Node[]) => Message;
}

interface Step {
  readonly operations?: readonly Operation[];
  readonly at?: readonly (Place | undefined)[];
}

/** Returns the first obstacle to a step that led from `before` to `book.state`. `members` are the nodes before the step. */
export function obstacleTo(
  book: Progress,
  { operations = [], at }: Step,
  before: ClusterState,
  members: ReadonlySet<Node>,
): Obstacle | undefined {
  const { sides, difference, deadNodes } = book;
  const { cluster } = book.state;
  const [restarts = [], joins = [], leaves = []] = (['nodes', 'joins', 'leaves'] as const).map((part) =>
    operations.flatMap((one) => one[part]),
  );
  const has = (role: Role, nodes: readonly Node[]) => nodes.some((node) => node.role === role);
  const isDead = ({ id }: Node) => before.dead.has(id);
  const staying = (role: Role, test: (node: Node) => boolean) =>
    [...members].filter((node) => node.role === role && !leaves.includes(node) && test(node));
  const isDoubtful = ({ id }: Node) => deadNodes.doubtful.some((one) => one.id === id);
  const isOffline = ({ id }: Node) =>
    sides.today.description.stores.some(({ node, state }) => node.id === id && state === 'Offline');
  const { maxReplicas, strictlyMatchLabel, locationLabels } = cluster.view.config.replication;
  const takesCopies =
    has('tikv', [...restarts, ...leaves]) || maxReplicas < before.cluster.view.config.replication.maxReplicas;
  // etcd accepts no new member while a member is down ("unhealthy cluster"). A dead member may always leave.
  const needsMembers = has('pd', [...restarts, ...joins, ...leaves.filter((node) => !isDead(node))]);
  const growsVolumes = difference.manifests.some((one) => one.what === 'volumes' && at?.includes(one.at));
  const rows: readonly (readonly [RefusalKind, boolean, () => readonly Node[], Arguments?])[] = [
    [refusals.deadStore, takesCopies, () => staying('tikv', isDead)],
    [refusals.deadPd, needsMembers, () => staying('pd', isDead)],
    [refusals.doubtful, takesCopies, () => staying('tikv', isDoubtful), { dump: 'store' }],
    [refusals.doubtful, needsMembers, () => staying('pd', isDoubtful), { dump: 'health' }],
    [refusals.offline, growsVolumes || has('tikv', leaves), () => staying('tikv', isOffline)],
    [refusals.member, has('pd', joins), () => staying('pd', (node) => joins.includes(node))],
  ];
  for (const [kind, applies, nodesOf, args = {}] of rows) {
    const nodes = applies ? nodesOf() : [];
    if (nodes.length > 0) return { kind, subject: book.names(nodes), args };
  }
  // TiUP copies the new binaries to all machines before its first restart. The operator rolls them out by itself.
  const isUpgraded = cluster.isKubernetes
    ? difference.manifests.some(({ what }) => what === 'version')
    : cluster.version !== book.start.cluster.version;
  const ahead = restarts.length > 0 && !isUpgraded ? storeAhead(sides.today.cluster) : undefined;
  if (ahead !== undefined)
    return { kind: refusals.ahead, subject: ahead.id, args: { found: ahead.found, stated: ahead.stated } };
  // Pods are not checked, because a Pod gets its labels from its Node.
  const checked = strictlyMatchLabel && !cluster.isKubernetes ? joins.filter(holdsRegions) : [];
  for (const { node, store } of cluster.stores) {
    const keys = checked.includes(node)
      ? refusedLabelKeys(node, store.labels, locationLabels, cluster.version)
      : [];
    if (keys.length > 0) return { kind: refusals.strict, subject: node.id, args: { keys: keys.join(', ') } };
  }
  return undefined;
}
