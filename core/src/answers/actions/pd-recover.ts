/**
 * Provides the actions that rebuild a PD cluster that has lost its majority. Sources: tikv/pd tools/pd-recover, and
 * the page pd-recover in the docs of TiDB and of TiDB Operator v1.
 */

import { message, tr } from '../../base/messages/message';
import type { Action, ClusterAccess, ClusterState } from './action';
import { withRevived } from './action';
import { deleteClaims, kubectl, podCommands, scalePods, workloadOf } from './kubectl';
import { splitHostPort } from './mysql';
import { execInPdPod, pdCommand, pdUrl, tlsFlags } from './pd-ctl';
import { accessForPod, pdPodName, podWord } from './pods';
import { irreversible, isRunning, withRecovery } from './processes';
import { shellWord, withOutputCheck, wordOrVariable } from './shell';
import { nodesFlag, tiupCommand } from './tiup';

const messages = {
  membersRemoved: tr('The other members are removed, with the changes that only they had.'),
  settingsLost: tr('PD’s settings and placement rules are lost.'),
  storesForgotten: tr('PD forgets all stores until they start again.'),
  dead: tr('{member} is down.'),
  needsLeader: tr('pd-recover needs a PD that has a leader.'),
};

/** The first version in which pd-recover has `--from-old-member`. */
export const fromOldMemberSince = 'v5.3.0';

/** A command that waits for PD. PD answers `health` only when it has a leader. */
const waitForPd = `until ${pdCommand('health')} | grep '"health": true'; do sleep 5; done`;

/**
 * Returns an action that starts `member` as the only PD member. The commands add `--force-new-cluster` to the start
 * script for this one start.
 */
export function forceNewCluster(member: string): Action {
  const onTiup = (access: ClusterAccess) => {
    const editStartScript = (sedScript: string) =>
      tiupCommand(
        access,
        'exec',
        `-N ${shellWord(splitHostPort(member).host)} --command "sed -i '${sedScript}' \${PD_DEPLOY_DIR:?}/scripts/run_pd.sh"`,
      );
    return [
      editStartScript('s|bin/pd-server|& --force-new-cluster|'),
      tiupCommand(access, 'restart', nodesFlag([member])),
      waitForPd,
      editStartScript('s| --force-new-cluster||g'),
    ];
  };
  // In TiDB Operator's debug mode, the Pod's start script waits instead of starting PD. An edited copy of the script
  // can then start PD with the Pod's own arguments.
  const inDebugMode = (access: ClusterAccess) => [
    ...podCommands(access, 'annotate pod', [member], 'runmode=debug --overwrite'),
    `until ${execInPdPod(access)} grep runmode /etc/podinfo/annotations; do sleep 5; done`,
    `${execInPdPod(access)} kill -s TERM 1`,
    `until ${kubectl(accessForPod(access, member), 'logs', podWord(access, member))} | grep 'entering debug mode'; do sleep 5; done`,
    `${execInPdPod(access)} sh -c 'sed "s|tail -f /dev/null|:|; s|^exec /pd-server|& --force-new-cluster|" /usr/local/bin/pd_start_script.sh > /tmp/force.sh; sh /tmp/force.sh > /tmp/force.log 2>&1 &'`,
    waitForPd,
  ];
  return {
    commands: (access) => (access.platform === 'tiup' ? onTiup(access) : inDebugMode(access)),
    apply: (state) =>
      state.dead.has(member)
        ? { refusal: message(messages.dead, { member }) }
        : { state: withMembers(state, [member]) },
    undo: irreversible(messages.membersRemoved),
  };
}

/**
 * Returns an action that starts PD without data. On TiUP the user must have emptied the members' data directories. On
 * Kubernetes only the first member starts.
 */
export function startEmptyPd(members: readonly string[]): Action {
  const onKubernetes = (access: ClusterAccess) => [
    `cluster_id=$(${kubectl(access, 'get', `tidbcluster ${wordOrVariable('CLUSTER', access.cluster)} -o 'jsonpath={.status.clusterID}'`)})`,
    `echo "cluster ID: \${cluster_id:?}"`,
    ...setPdReplicas(access, 0),
    ...deleteClaims(workloadOf(access, 'pd')).commands(access),
    ...setPdReplicas(access, 1),
  ];
  return {
    commands: (access) => [
      ...(access.platform === 'tiup' ? [tiupCommand(access, 'restart', '-R pd')] : onKubernetes(access)),
      waitForPd,
    ],
    apply: (state) => ({ state: withMembers(withRevived(state, members), members) }),
    undo: irreversible(messages.settingsLost),
  };
}

/**
 * Returns commands that set the number of PD's Pods. They also scale the StatefulSet directly, because TiDB Operator
 * does not scale a PD without a majority.
 */
function setPdReplicas(access: ClusterAccess, count: number): string[] {
  const name = wordOrVariable('CLUSTER', access.cluster);
  return [
    ...scalePods(workloadOf(access, 'pd'), count).commands(access),
    kubectl(access, 'scale', `statefulset ${name}-pd --replicas=${count}`),
  ];
}

/** Returns the state in which PD runs with only these members and still needs pd-recover. */
function withMembers(state: ClusterState, pdMembers: readonly string[]): ClusterState {
  const stopped = state.recovery?.stopped?.filter((id) => !pdMembers.includes(id)) ?? [];
  return withRecovery(state, { pdMembers, stopped, pdNeeds: 'pd-recover' });
}

/**
 * Returns an action that runs pd-recover, which moves PD's next ID past all IDs in use. `from` says whether PD was
 * started from a surviving member or without data. In both cases PD loses its records of the stores.
 */
export function recoverPd(from: 'old-member' | 'empty'): Action {
  return {
    commands: (access) => {
      const isKubernetes = access.platform === 'kubernetes';
      const flags =
        from === 'old-member'
          ? '--from-old-member'
          : `--cluster-id="\${${isKubernetes ? 'cluster_id' : 'CLUSTER_ID'}:?}" --alloc-id="\${ALLOC_ID:?}"`;
      const program = isKubernetes
        ? `${execInPdPod(access)} /tmp/pd-recover`
        : `tiup pd-recover:${wordOrVariable('VERSION', access.version)}`;
      const copyIntoPod = kubectl(
        accessForPod(access, access.pdAddress),
        'cp',
        `"\${PD_RECOVER:?}" ${wordOrVariable('PD', pdPodName(access))}:/tmp/pd-recover`,
      );
      return [
        ...(isKubernetes ? [copyIntoPod] : []),
        withOutputCheck(
          `${program} ${flags} --endpoints=${pdUrl(access)}${tlsFlags(access)}`,
          '^recover success',
        ),
      ];
    },
    apply: (state) => {
      const { pdNeeds, pdMembers = [] } = state.recovery ?? {};
      if (pdNeeds !== 'pd-recover' || !pdMembers.every((id) => isRunning(state, id)))
        return { refusal: message(messages.needsLeader) };
      const unregistered = state.described.stores.map(({ node }) => node.id);
      return { state: withRecovery(state, { pdNeeds: 'restart', unregistered }) };
    },
    undo: irreversible(messages.storesForgotten),
  };
}

/** Returns an action that restarts PD, because pd-recover's changes take effect only at startup. */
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
