/**
 * Provides the actions that rebuild a PD cluster that has lost its majority. Sources: tikv/pd tools/pd-recover, and
 * the page pd-recover in the docs of TiDB and of TiDB Operator v1.
 */

import { message, tr } from '../../base/messages/message';
import type { Access, Action, ClusterState } from './action';
import { withRevived } from './action';
import { deleteClaims, kubectl, podCommands, scalePods, workloadOf } from './kubectl';
import { partsOf } from './mysql';
import { inPod, pdCommand, pdUrl, tlsFlags } from './pd-ctl';
import { atPod, podName } from './pods';
import { destroys, isRunning, withRecovery } from './processes';
import { checked, shellWord, wordOr } from './shell';
import { nodesFlag, tiupCommand } from './tiup';

const messages = {
  members: tr('The other members are removed, with the changes that only they had.'),
  data: tr('PD’s settings and placement rules are lost.'),
  stores: tr('PD forgets all stores until they start again.'),
  dead: tr('{member} is down.'),
  notRebuilt: tr('pd-recover needs a PD that has a leader.'),
};

/** The first version in which pd-recover has `--from-old-member`. */
export const fromOldMemberSince = 'v5.3.0';

/** A command that waits for PD. PD answers `health` only when it has a leader. */
const waitForPd = `until ${pdCommand('health')} | grep '"health": true'; do sleep 5; done`;

/** Returns an action that starts `member` as the only PD member. `--force-new-cluster` applies to this start only. */
export function forceNewCluster(member: string): Action {
  const onTiup = (access: Access) => {
    const edit = (script: string) =>
      tiupCommand(
        access,
        'exec',
        `-N ${shellWord(partsOf(member).host)} --command "sed -i '${script}' \${PD_DEPLOY_DIR:?}/scripts/run_pd.sh"`,
      );
    return [
      edit('s|bin/pd-server|& --force-new-cluster|'),
      tiupCommand(access, 'restart', nodesFlag([member])),
      waitForPd,
      edit('s| --force-new-cluster||g'),
    ];
  };
  // In debug mode the Pod's start script idles. An edited copy of the script starts PD with the Pod's own arguments.
  const inDebugMode = (access: Access) => [
    ...podCommands(access, 'annotate pod', [member], 'runmode=debug --overwrite'),
    `until ${inPod(access)} grep runmode /etc/podinfo/annotations; do sleep 5; done`,
    `${inPod(access)} kill -s TERM 1`,
    `until ${kubectl(atPod(access, member), 'logs', shellWord(podName(member)))} | grep 'entering debug mode'; do sleep 5; done`,
    `${inPod(access)} sh -c 'sed "s|tail -f /dev/null|:|; s|^exec /pd-server|& --force-new-cluster|" /usr/local/bin/pd_start_script.sh > /tmp/force.sh; sh /tmp/force.sh > /tmp/force.log 2>&1 &'`,
    waitForPd,
  ];
  return {
    commands: (access) => (access.platform === 'tiup' ? onTiup(access) : inDebugMode(access)),
    apply: (state) =>
      state.dead.has(member)
        ? { refusal: message(messages.dead, { member }) }
        : { state: withMembers(state, [member]) },
    undo: destroys(messages.members),
  };
}

/**
 * Returns an action that starts PD without data. On TiUP the user must have emptied the members' data directories. On
 * Kubernetes only the first member starts.
 */
export function startEmptyPd(members: readonly string[]): Action {
  const inPods = (access: Access) => [
    `cluster_id=$(${kubectl(access, 'get', `tidbcluster ${wordOr('CLUSTER', access.cluster)} -o 'jsonpath={.status.clusterID}'`)})`,
    `echo "cluster ID: \${cluster_id:?}"`,
    ...setPdReplicas(access, 0),
    ...deleteClaims(workloadOf(access, 'pd')).commands(access),
    ...setPdReplicas(access, 1),
  ];
  return {
    commands: (access) => [
      ...(access.platform === 'tiup' ? [tiupCommand(access, 'restart', '-R pd')] : inPods(access)),
      waitForPd,
    ],
    apply: (state) => ({ state: withMembers(withRevived(state, members), members) }),
    undo: destroys(messages.data),
  };
}

/** Returns commands that scale PD and its StatefulSet, because the operator does not scale a PD without a majority. */
function setPdReplicas(access: Access, count: number): string[] {
  const name = wordOr('CLUSTER', access.cluster);
  return [
    ...scalePods(workloadOf(access, 'pd'), count).commands(access),
    kubectl(access, 'scale', `statefulset ${name}-pd --replicas=${count}`),
  ];
}

function withMembers(state: ClusterState, pdMembers: readonly string[]): ClusterState {
  const stopped = state.recovery?.stopped?.filter((id) => !pdMembers.includes(id)) ?? [];
  return withRecovery(state, { pdMembers, stopped, pdNeeds: 'pd-recover' });
}

/**
 * Returns an action that runs pd-recover, which moves PD's next ID past all IDs in use. In both modes PD loses its
 * records of the stores.
 */
export function recoverPd(from: 'old-member' | 'empty'): Action {
  return {
    commands: (access) => {
      const isPod = access.platform === 'kubernetes';
      const flags =
        from === 'old-member'
          ? '--from-old-member'
          : `--cluster-id="\${${isPod ? 'cluster_id' : 'CLUSTER_ID'}:?}" --alloc-id="\${ALLOC_ID:?}"`;
      const program = isPod
        ? `${inPod(access)} /tmp/pd-recover`
        : `tiup pd-recover:${wordOr('VERSION', access.version)}`;
      const copy = kubectl(
        atPod(access, access.pdAddress),
        'cp',
        `"\${PD_RECOVER:?}" ${wordOr('PD', podName(access.pdAddress ?? ''))}:/tmp/pd-recover`,
      );
      return [
        ...(isPod ? [copy] : []),
        checked(`${program} ${flags} --endpoints=${pdUrl(access)}${tlsFlags(access)}`, '^recover success'),
      ];
    },
    apply: (state) => {
      const { pdNeeds, pdMembers = [] } = state.recovery ?? {};
      if (pdNeeds !== 'pd-recover' || !pdMembers.every((id) => isRunning(state, id)))
        return { refusal: message(messages.notRebuilt) };
      const unregistered = state.cluster.stores.map(({ node }) => node.id);
      return { state: withRecovery(state, { pdNeeds: 'restart', unregistered }) };
    },
    undo: destroys(messages.stores),
  };
}

/** Returns an action that restarts PD. PD reads what pd-recover wrote only at startup. */
export function restartPd(members: readonly string[]): Action {
  return {
    commands: (access) => [
      ...(access.platform === 'tiup'
        ? [tiupCommand(access, 'restart', nodesFlag(members))]
        : podCommands(access, 'delete pod', members)),
      waitForPd,
    ],
    apply: (state) => ({
      state: state.recovery?.pdNeeds === 'restart' ? withRecovery(state, { pdNeeds: undefined }) : state,
    }),
    undo: () => [],
  };
}
