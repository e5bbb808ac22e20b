/** Suggests what to add to the files if `survive` lacks a location. */

import { roleName } from '../../base/facts/roles';
import { message, tr } from '../../base/messages/message';
import { listOf } from '../../base/messages/punctuation';
import type { Unrendered } from '../../base/messages/rendered';
import { takesSites, unnamedZoneSpread } from '../../input/formats/operator/domains';
import type { Description } from '../../model/description/describe';
import { kinds } from '../../model/description/failures/levels';
import { levelWord } from '../../model/results/names';
import type { NextStep } from '../../model/results/next-step';
import type { SurvivalModel } from '../judge/model';

const messages = {
  hosts: tr('Add the {level} of {nodes} to the plan, as labels of their hosts.'),
  sites: tr('List the zones of the Kubernetes Nodes under `sites` in the plan.'),
  spread: tr(
    'Spread the TiKV Pods evenly over the zones with `{key}` in the manifest, or save the output of `pd-ctl store` as state/store.json.',
  ),
  dump: tr(
    'Save the output of `pd-ctl store` as state/store.json beside the manifest. It has the labels of the stores.',
  ),
  pd: tr('Add the PD members to the topology, as `pd_servers`.'),
  nodes: tr('{count} {name}'),
};

/** Returns one step for the coarsest level with unknown locations, or no step if all locations are known. */
export function locationSteps({ cluster, levels }: SurvivalModel): Unrendered<NextStep>[] {
  if (cluster.isKubernetes) return cluster.unknownLabels.length === 0 ? [] : [podStep(cluster)];
  const steps = levels.flatMap(({ level, domains }) => {
    const nodes = kinds.flatMap((kind) => {
      const count = new Set(domains.flatMap(({ perhaps }) => perhaps[kind])).size;
      return count === 0
        ? []
        : message(messages.nodes, { count, name: roleName(kind === 'stores' ? 'tikv' : kind) });
    });
    const args = { level: levelWord(level), nodes: listOf(nodes) };
    return nodes.length === 0 ? [] : { title: message(messages.hosts, args), commands: [], keys: ['hosts'] };
  });
  const lacksPd =
    cluster.standings.memberStates !== 'unknown' && !cluster.nodes.some(({ role }) => role === 'pd');
  return [...steps, ...(lacksPd ? [{ title: message(messages.pd), commands: [] }] : [])].slice(0, 1);
}

/** Returns the step that locates Pods. The names of the zones help only for Pods that the manifest spreads evenly. */
function podStep({ kind, demand }: Description): Unrendered<NextStep> {
  const commands = ['kubectl get nodes --show-labels'];
  const { cluster } = demand.subject;
  if (takesSites(cluster)) return { title: message(messages.sites), commands, keys: ['sites'] };
  const isSpread = cluster.kubernetes?.podSets.every(
    (set) => set.role !== 'tikv' || set.scheduling.zones?.even || unnamedZoneSpread(set),
  );
  if (isSpread) return { title: message(messages.dump), commands: [] };
  const key = kind === 'operator-v2' ? 'schedulePolicies' : 'topologySpreadConstraints';
  return { title: message(messages.spread, { key }), commands };
}
