/** Finds why the running cluster cannot take a step now. The same step may be safe later, once a dead node has left. */

import type { Role } from '../../../base/facts/roles';
import { type Message, type MessageArguments, tr, type Wording } from '../../../base/messages/message';
import type { Place } from '../../../base/text/tree/node';
import { profileOf } from '../../../engines/placement/profile';
import { refusesTiflashRemoval } from '../../../engines/placement/store/life-cycle';
import type { Node } from '../../../model/description/nodes';
import { copiesUnder, mainRulesOf } from '../../../model/description/placement/main-rules';
import { holdsRegions, refusedLabelKeys } from '../../../model/description/stores';
import type { Difference } from '../../../model/difference/difference';
import type { Operation } from '../../../simulator/simulation/script/script';
import type { ClusterState } from '../../actions/action';
import type { RefusalKind } from '../refusal-kind';
import type { Sides } from '../sides';
import type { DeadNodes } from './dead-machines';
import { storeNewerThanFile } from './store-versions';

const refusals = {
  deadStore: {
    reason: tr(
      '{subject} is down. A restart, a scale-in or fewer replicas could now cost Regions their quorum.',
    ),
    instead: tr(
      'Bring {subject} back first, or scale it in as a change of its own. Then save the pd-ctl output again.',
    ),
  },
  deadPd: {
    reason: tr(
      'The PD member {subject} is down. A restart or a change of members could now cost PD its majority.',
    ),
    instead: tr(
      'Bring it back first, or replace it as a change of its own. Then save the pd-ctl output again.',
    ),
  },
  maybeDead: {
    reason: tr(
      'No pd-ctl output shows whether {subject} is up, and another node of its machine is down. The safe order depends on that.',
    ),
    instead: tr('Save the output of `pd-ctl {dump}` as {dump}.json beside the other pd-ctl output.'),
  },
  offline: {
    reason: tr(
      '{subject} is still Offline. Two stores of one Region would leave together, and volumes do not grow meanwhile.',
    ),
    instead: tr('Wait until it is Tombstone, then save the pd-ctl output again.'),
  },
  marked: {
    reason: tr(
      '{subject} has `offline: true`, so it is assumed to be leaving. Two stores of one Region would leave together.',
    ),
    instead: tr(
      'Give the output of `pd-ctl store` with --state. If the store is leaving, take it out of the new file.',
    ),
  },
  alreadyMember: {
    reason: tr('{subject} is a PD member already, and only the old file lacks it. A scale-out would fail.'),
    instead: tr('Add it to the old file.'),
  },
  newerThanFile: {
    reason: tr(
      '{subject} runs {found}, and the old file says {stated}. Nodes could restart in a version that this change plan has not checked.',
    ),
    instead: tr(
      'If an upgrade to {found} broke off, finish it first, as a change of its own. If the file is old, correct its version.',
    ),
  },
  lastStores: {
    reason: tr(
      'PD refuses to remove TiFlash {subject}. The number of TiKV and TiFlash stores must not fall below max-replicas, which is {replicas}, and only {remaining} would be left.',
    ),
    instead: tr(
      'Set replication.max-replicas to {tikv} in the new file, which is the number of TiKV. Or add TiKV until there are {replicas}.',
    ),
  },
  strictLabels: {
    reason: tr(
      'strictly-match-label is on, so PD would refuse {subject}: its labels differ from location-labels in {keys}.',
    ),
    instead: tr('Give it exactly the location labels, or switch strictly-match-label off.'),
  },
} satisfies Record<string, RefusalKind>;

export interface ChangeObstacle {
  readonly kind: RefusalKind;
  readonly subject: Wording;
  readonly args: MessageArguments;
}

/** The fields of the runbook that this file reads. `names` formats a list of nodes for a message. */
interface RunbookSoFar {
  readonly sides: Sides;
  readonly difference: Difference;
  readonly deadNodes: DeadNodes;
  readonly start: ClusterState;
  readonly state: ClusterState;
  readonly names: (nodes: readonly Node[]) => Message;
}

/**
 * A step. Each operation lists the nodes that it restarts (`nodes`), adds (`joins`) and removes (`leaves`). `at` has
 * the places in the wanted files that cause the step.
 */
interface Step {
  readonly operations?: readonly Operation[];
  readonly at?: readonly (Place | undefined)[];
}

/**
 * Returns the first obstacle to a step. The step has already been applied to `runbook.state`. `before` and
 * `presentNodes` are the state and the nodes before it.
 */
export function obstacleTo(
  runbook: RunbookSoFar,
  { operations = [], at }: Step,
  before: ClusterState,
  presentNodes: ReadonlySet<Node>,
): ChangeObstacle | undefined {
  const { sides, difference, deadNodes } = runbook;
  const { described } = runbook.state;
  const [restarts = [], joins = [], leaves = []] = (['nodes', 'joins', 'leaves'] as const).map((field) =>
    operations.flatMap((operation) => operation[field]),
  );
  const hasRole = (role: Role, nodes: readonly Node[]) => nodes.some((node) => node.role === role);
  const isDead = ({ id }: Node) => before.dead.has(id);
  const stayingNodes = (role: Role, test: (node: Node) => boolean) =>
    [...presentNodes].filter((node) => node.role === role && !leaves.includes(node) && test(node));
  // A node is doubtful if no dump shows its state and another node of its machine is down.
  const isDoubtful = ({ id }: Node) => deadNodes.doubtful.some((node) => node.id === id);
  const isOffline = ({ id }: Node) =>
    sides.today.described.stores.some(({ node, state }) => node.id === id && state === 'Offline');
  const isMarked = ({ id }: Node) => sides.today.described.assumedLeaving.includes(id);
  const { maxReplicas, strictlyMatchLabel, locationLabels } = described.view.config.replication;
  const reducesLiveCopies =
    hasRole('tikv', [...restarts, ...leaves]) ||
    copiesUnder(mainRulesOf(described.rules)) < copiesUnder(mainRulesOf(before.described.rules)) ||
    maxReplicas < before.described.view.config.replication.maxReplicas;
  // etcd accepts no new member while a member is down ("unhealthy cluster"). A dead member may always leave.
  const needsHealthyPd = hasRole('pd', [...restarts, ...joins, ...leaves.filter((node) => !isDead(node))]);
  const growsVolumes = difference.manifests.some(
    (change) => change.what === 'volumes' && at?.includes(change.at),
  );
  // Each row has a refusal, whether it applies to this step, and the nodes that would cause it.
  const rows: readonly (readonly [RefusalKind, boolean, () => readonly Node[], MessageArguments?])[] = [
    [refusals.deadStore, reducesLiveCopies, () => stayingNodes('tikv', isDead)],
    [refusals.deadPd, needsHealthyPd, () => stayingNodes('pd', isDead)],
    [refusals.maybeDead, reducesLiveCopies, () => stayingNodes('tikv', isDoubtful), { dump: 'store' }],
    [refusals.maybeDead, needsHealthyPd, () => stayingNodes('pd', isDoubtful), { dump: 'health' }],
    [refusals.marked, hasRole('tikv', leaves), () => stayingNodes('tikv', isMarked)],
    [refusals.offline, growsVolumes || hasRole('tikv', leaves), () => stayingNodes('tikv', isOffline)],
    [refusals.alreadyMember, hasRole('pd', joins), () => stayingNodes('pd', (node) => joins.includes(node))],
  ];
  for (const [kind, applies, nodesOf, args = {}] of rows) {
    const nodes = applies ? nodesOf() : [];
    if (nodes.length > 0) return { kind, subject: runbook.names(nodes), args };
  }
  // Too few TiKV are refused for the change as a whole. PD counts a store that is down, but none that is leaving.
  const isCounted = (node: Node) =>
    sides.today.described.stores.every(
      (one) => one.node.id !== node.id || (one.state !== 'Offline' && one.state !== 'Tombstone'),
    );
  const leavingTiflash = leaves.filter((node) => node.role === 'tiflash' && isCounted(node));
  const tikv = stayingNodes('tikv', isCounted).length;
  const remaining = tikv + stayingNodes('tiflash', isCounted).length;
  if (
    leavingTiflash.length > 0 &&
    refusesTiflashRemoval(remaining, described.view.config, profileOf(described.version))
  )
    return {
      kind: refusals.lastStores,
      subject: runbook.names(leavingTiflash),
      args: { replicas: maxReplicas, remaining, tikv },
    };
  // Refuse a restart if a store runs a newer version than today's file states. The exception is an upgrade, which sets
  // the version anyway. With TiUP, the exception begins once the upgrade step has copied the new binaries. On
  // Kubernetes it covers all steps, because TiDB Operator rolls the version out by itself.
  const isUpgraded = described.isKubernetes
    ? difference.manifests.some(({ what }) => what === 'version')
    : described.version !== runbook.start.described.version;
  const newerStore = restarts.length > 0 && !isUpgraded ? storeNewerThanFile(sides.today.cluster) : undefined;
  if (newerStore !== undefined)
    return {
      kind: refusals.newerThanFile,
      subject: newerStore.id,
      args: { found: newerStore.found, stated: newerStore.stated },
    };
  // With `strictly-match-label`, check the labels of the joining stores. Pods are not checked, because a Pod gets its
  // labels from its Kubernetes Node.
  const storesToCheck = strictlyMatchLabel && !described.isKubernetes ? joins.filter(holdsRegions) : [];
  for (const { node, store } of described.stores) {
    const keys = storesToCheck.includes(node)
      ? refusedLabelKeys(node, store.labels, locationLabels, described.version)
      : [];
    if (keys.length > 0)
      return { kind: refusals.strictLabels, subject: node.id, args: { keys: keys.join(', ') } };
  }
  return undefined;
}
