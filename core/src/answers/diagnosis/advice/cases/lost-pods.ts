/** Builds the advice for the Pods of a lost Kubernetes Node, in a cluster that still has all its quorums. */

import { message, type Template, tr } from '../../../../base/messages/message';
import { paragraph } from '../../../../base/messages/punctuation';
import { isStore } from '../../../../input/cluster/cluster';
import type { Command } from '../../../actions/action';
import { kubectl } from '../../../actions/kubectl';
import { deleteStore } from '../../../actions/pd-scheduling';
import {
  deleteNode,
  replaceLostInstance,
  replaceLostMember,
  replaceLostStore,
} from '../../../actions/pod-replacement';
import { idsOf, type NodeName } from '../../../actions/processes';
import type { Advice, Adviser } from '../advice';
import { failedStores } from '../trouble';
import { evenZonesSteps } from './scheduling';

const messages = {
  follow: tr(
    'Only if the Node of {nodes} is lost for good, delete that Node. The Pod then starts elsewhere with its volume.',
  ),
  switchedOff: tr('Make sure that the machine is off. A zonal volume needs another Node in its zone.'),
  member: tr('Only if the volume of {nodes} is lost for good, delete the PD member, its claim and its Pod.'),
  store: tr('Only if the volume of {nodes} is lost for good, delete the store in PD.'),
  pod: tr('Wait for the state Tombstone, then delete the claim and the Pod of {nodes}.'),
  needsStore: tr(
    'PD needs another store for the replicas: a failover Pod, or one more Pod from a scale-out. Until then it refuses, or the store stays Offline.',
  ),
  failover: tr('The Pod returns as an empty store. A failover Pod stays until you set recoverFailover.'),
  keepZone: tr(
    'The recreated Pod may start in another zone. To prevent that, cordon the Nodes of the other zones until it has a Node.',
  ),
  find: tr(
    'Only if the volume of {nodes} is lost for good, look up the instance of each lost Pod, and its Node.',
  ),
  instance: tr(
    'Once the machine is off, delete its Node and each such instance. TiDB Operator removes the store or member and the claim, and creates a new Pod.',
  ),
  deletesData: tr('Removing a node deletes its data.'),
  unknown: tr(
    'The kind of volume is unknown. A local one is lost with its Node. A network volume follows its Pod within the zone once you delete the Node.',
  ),
};

/** Advises replacing the Pods whose volumes are lost, and releasing those whose volumes can follow them. */
export const adviseReplacingPods: Adviser = ({ trouble, listNames }) => {
  const { platform, operator, pd, noQuorumShare, deadNodes, volumes, obstacles, wideDomains = [] } = trouble;
  if (platform !== 'kubernetes' || pd !== 'quorum' || noQuorumShare > 0) return [];
  const failed = failedStores(trouble);
  const cutOff = obstacles.flatMap(({ reason, stores }) => (reason === 'cut-off' ? stores : []));
  const dead = deadNodes.filter(
    ({ id, role }) => !cutOff.includes(id) && (role === 'pd' || failed.some(({ address }) => address === id)),
  );
  const isWide = wideDomains.length > 0 || Boolean(trouble.pods?.lostZones.length);
  const kindOf = ({ id }: NodeName) => volumes?.get(id) ?? 'unknown';
  const following = dead.filter((pod) => kindOf(pod) === 'shared' || (kindOf(pod) === 'zonal' && !isWide));
  const lost = dead.filter((pod) => !following.includes(pod));
  const [members, stores] = [lost.filter((pod) => !isStore(pod)), lost.filter(isStore)];
  const step = (
    title: Template,
    pods: readonly NodeName[],
    commands: readonly Command[],
    ...warnings: Template[]
  ): Advice[] =>
    pods.length === 0
      ? []
      : [
          {
            title: message(title, { nodes: listNames(idsOf(pods)) }),
            commands,
            nodes: idsOf(pods),
            unless: paragraph(warnings.map((warning) => message(warning))),
            // A whole zone nearly always comes back.
            ...(isWide && { isFallback: true }),
          },
        ];
  const caveatFor = (pods: readonly NodeName[]) =>
    pods.some((pod) => kindOf(pod) === 'unknown') ? messages.unknown : messages.deletesData;
  const release = step(messages.follow, following, [deleteNode], messages.switchedOff);
  const check = evenZonesSteps(trouble, idsOf(lost));
  if (operator === 'v2') {
    const roles = [...new Set(lost.map(({ role }) => role))];
    return [
      ...release,
      ...step(
        messages.find,
        lost,
        [kubectl(trouble, 'get', 'pod -o wide -L pingcap.com/instance')],
        caveatFor(lost),
      ),
      ...step(messages.instance, lost, [deleteNode, ...roles.map(replaceLostInstance)], messages.deletesData),
      ...check,
    ];
  }
  const deletions = failed.filter(({ address }) => idsOf(stores).includes(address)).map(deleteStore);
  return [
    ...release,
    ...step(messages.member, members, idsOf(members).map(replaceLostMember), caveatFor(members)),
    ...step(
      messages.store,
      stores,
      deletions,
      caveatFor(stores),
      ...(trouble.missingCopyShare > 0 ? [messages.needsStore] : []),
    ),
    ...step(
      messages.pod,
      stores,
      idsOf(stores).map(replaceLostStore),
      messages.failover,
      ...(check.length > 0 && !isWide ? [messages.keepZone] : []),
    ),
    ...check,
  ];
};
