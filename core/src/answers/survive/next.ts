/** Suggests what to add to the files if the `survive` command does not know where some nodes are. */

import { roleName } from '../../base/facts/roles';
import { message, tr } from '../../base/messages/message';
import { listOf, paragraph } from '../../base/messages/punctuation';
import type { Unrendered } from '../../base/messages/rendered';
import { selects } from '../../engines/scheduler/selectors';
import { levelNamed, rankOf } from '../../input/cluster/level-names';
import { unnamedZoneSpread, wouldSitesLocateStores } from '../../input/formats/operator/domains';
import { isZoneSpread } from '../../input/formats/operator/scheduling';
import type { Description } from '../../model/description/describe';
import { memberRoles } from '../../model/description/failures/levels';
import { isOnUnknownNode } from '../../model/description/nodes';
import { unknownConstraints } from '../../model/description/pods/assumptions';
import { nodeProviso } from '../../model/description/pods-apart';
import { levelWord } from '../../model/results/names';
import type { NextStep } from '../../model/results/next-step';
import type { AnswerOutcome } from '../../model/results/outcome';
import { locationStep } from '../diagnosis/advice/collect';
import { commandTargetOf } from '../diagnosis/advice/command-target';
import { levelIndex } from '../judge/asked-levels';
import type { SurvivalModel } from '../judge/model';
import { wantedLevelOf } from './outcome';
import { levelCure } from './reasons/cures';

const messages = {
  hosts: tr('Add the {level} of {nodes} to the plan file, as labels under `hosts`.'),
  sites: tr('List the zones of the Kubernetes Nodes under `sites` in the plan file.'),
  spread: tr(
    'Spread the TiKV Pods evenly over the zones with `{key}` in the manifest, or save the output of `pd-ctl store` as state/store.json.',
  ),
  idle: tr(
    'Change the zone spread constraint to select the TiKV Pods.<cli> `regionwise check` shows what is wrong with it.</cli>',
  ),
  dump: tr(
    'Save the output of `pd-ctl store` as state/store.json beside the manifest. It has the labels of the stores.',
  ),
  pd: tr('Add the PD members to the topology, as `pd_servers`.'),
  nodes: tr('{count} {name}'),
};

/** The conditions that stay unknown while no file shows the Nodes of the Pods. */
const settledByPodList: readonly AnswerOutcome['decidedBy'][] = ['level', 'require', 'pd', 'tidb'];

/**
 * Returns at most one step. It asks for the missing locations on the coarsest level that lacks any. If no location is
 * missing and the cluster has no PD members, it asks for those. On Kubernetes, it asks where the Pods run.
 */
export function locationSteps(
  { described, levels }: SurvivalModel,
  { status, decidedBy }: Pick<AnswerOutcome, 'status' | 'decidedBy'>,
  asked: string | undefined,
): Unrendered<NextStep>[] {
  if (described.isKubernetes) {
    const { unknownLabels, hasUnnamedZones, demand, nodes } = described;
    if (unknownLabels.length > 0 || hasUnnamedZones || demand.subject.cluster.unevenRoles?.includes('tikv'))
      return [podStep(described)];
    // A Pod in a known zone has an assumed host, which does not show whether it shares its Node.
    const mayShareNodes = nodeProviso(described, 'host') !== undefined;
    const needsNodes =
      status === 'unknown' &&
      (settledByPodList.includes(decidedBy) || (decidedBy === 'quorums' && mayShareNodes)) &&
      nodes.some((node) => (mayShareNodes ? node.kubernetesNode === undefined : isOnUnknownNode(node)));
    return needsNodes ? [locationStep(commandTargetOf(described, []))] : [];
  }
  const wanted = wantedLevelOf(described, asked);
  // No store has a label for the level that is asked about.
  if (wanted?.unit === 'domain' && levelIndex(levels, wanted) < 0) {
    const names = levels.map(({ level }) => level);
    const isMissing = rankOf(wanted.value) !== undefined && levelNamed(names, wanted.value) === undefined;
    if (isMissing) return [{ title: levelCure(described, wanted.value), commands: [] }];
  }
  const steps = levels.flatMap(({ level, domains }) => {
    const unlocatedNodes = memberRoles.flatMap((role) => {
      // `possibleMembers` lists the nodes of unknown location that may be in a domain.
      const count = new Set(domains.flatMap(({ possibleMembers }) => possibleMembers[role])).size;
      return count === 0
        ? []
        : message(messages.nodes, { count, name: roleName(role === 'stores' ? 'tikv' : role) });
    });
    const args = { level: levelWord(level), nodes: listOf(unlocatedNodes) };
    return unlocatedNodes.length === 0
      ? []
      : { title: message(messages.hosts, args), commands: [], keys: ['hosts'] };
  });
  const lacksPd =
    described.standings.memberStates !== 'unknown' && !described.nodes.some(({ role }) => role === 'pd');
  return [...steps, ...(lacksPd ? [{ title: message(messages.pd), commands: [] }] : [])].slice(0, 1);
}

/**
 * Returns the step that asks where the Pods run. If the manifest spreads them evenly over the zones, it is enough to
 * name the zones under `sites` in the plan. If `sites` would not help, the step asks for an even spread or for a dump.
 */
function podStep({ kind, demand }: Description): Unrendered<NextStep> {
  const commands = ['kubectl get nodes --show-labels'];
  const { cluster } = demand.subject;
  if (wouldSitesLocateStores(cluster)) return { title: message(messages.sites), commands, keys: ['sites'] };
  const sets = cluster.kubernetes?.podSets ?? [];
  const stores = sets.filter(({ role }) => role === 'tikv');
  const unknown = unknownConstraints(stores, sets);
  if (stores.every((set) => set.scheduling.zones?.even || unnamedZoneSpread(set)))
    return { title: paragraph([...unknown, message(messages.dump)]), commands: [] };
  if (
    stores.some(({ constraints: pod }) =>
      pod.spread.some((term) => isZoneSpread(term) && !selects(term, pod)),
    )
  )
    return { title: message(messages.idle), commands: [] };
  const key = kind === 'operator-v2' ? 'schedulePolicies' : 'topologySpreadConstraints';
  return { title: message(messages.spread, { key }), commands: [] };
}
