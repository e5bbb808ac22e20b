/**
 * Derives the leader priorities of PD's members from the placement rules, which move only TiKV's leaders. Source: TiDB
 * documentation, three-data-centers-in-two-cities-deployment.
 */

import { matchesConstraint } from '../../../engines/placement/label-constraint';
import type { RuleRole } from '../../../engines/placement/model/rule';
import { blankStore } from '../../../engines/placement/model/store';
import type { RuleSet } from '../../../engines/placement/rules/rule-set';
import type { Cluster } from '../../../input/cluster/cluster';
import { isWithinZone, rankOf } from '../../../input/cluster/level-names';
import { memberOf } from '../../../input/formats/pd/match';
import { possiblePdLeaders } from '../../network/pd-leader';
import { domainOf, type Node } from '../nodes';
import { mainRulesOf } from './main-rules';

/** The files that `design` and the edit `leaders` write. The script sets the priorities that the rules imply. */
export const leaderFileNames = { rules: 'leaders.json', script: 'leaders.sh' } as const;

interface Located {
  readonly nodes: readonly Node[];
  readonly levels: readonly string[];
  readonly isKubernetes: boolean;
}

/** A `near` member takes over if those beside the leaders fail. `none` is PD's default. */
export const leaderPriority = { besideLeaders: 5, near: 3, none: 0 } as const;

/**
 * Returns the priority of each PD member, or undefined for a member whose place is unknown. The place of a Pod is never
 * certain. The map is empty if the rules let the stores of every place lead.
 */
export function leaderPrioritiesOf(
  { nodes, levels, isKubernetes }: Located,
  set: RuleSet | undefined,
): Map<Node, number | undefined> {
  const isPlace = (key: string) => (levels.includes(key) || rankOf(key) !== undefined) && !isWithinZone(key);
  // Each rule gives one list of constraints.
  const placesOf = (...roles: RuleRole[]) =>
    mainRulesOf(set)
      .filter(({ role }) => roles.includes(role))
      .map(({ labelConstraints }) => labelConstraints.filter(({ key }) => isPlace(key)));
  const isIn = ({ domains }: Node, places: ReturnType<typeof placesOf>) => {
    const store = { ...blankStore, labels: [...domains].map(([key, value]) => ({ key, value })) };
    return places.some((constraints) => constraints.every((one) => matchesConstraint(store, one)));
  };
  const keepsLeadersOut = placesOf('follower', 'learner').length > 0;
  // The places that are preferred, the best first.
  const tiers = [placesOf('leader'), keepsLeadersOut ? placesOf('leader', 'voter') : []].filter(
    (places) => places.length > 0 && nodes.some((node) => node.role === 'tikv' && !isIn(node, places)),
  );
  const priorityOf = (member: Node) =>
    isKubernetes || tiers.flat(2).some(({ key }) => domainOf(member, key) === undefined)
      ? undefined
      : ([leaderPriority.besideLeaders, leaderPriority.near][tiers.findIndex((tier) => isIn(member, tier))] ??
        leaderPriority.none);
  const members = tiers.length === 0 ? [] : nodes.filter(({ role }) => role === 'pd');
  return new Map(members.map((member) => [member, priorityOf(member)]));
}

/**
 * Returns the priorities that the files state, by the members' ids: those of a dump, or else those that come with
 * `leaders.json`. The map is empty if the known leader shows that they are not in force.
 */
export function statedPrioritiesOf(
  cluster: Cluster,
  located: Located,
  rules: RuleSet | undefined,
  pdLeader: string | undefined,
): ReadonlyMap<string, number> {
  const dumped = cluster.running?.state.priorities;
  const hasScript = cluster.placement?.ruleFiles.some(
    ({ path, isDump }) => !isDump && path.split(/[/\\]/).at(-1) === leaderFileNames.rules,
  );
  const pdPriorities = new Map(
    dumped
      ? cluster.instances.map((one) => [one.id, dumped.get(memberOf(cluster, one)?.name ?? '') ?? 0])
      : [...(hasScript ? leaderPrioritiesOf(located, rules) : [])].map(([{ id }, value = 0]) => [id, value]),
  );
  const up = located.nodes.filter(({ role, isDown }) => role === 'pd' && !isDown);
  const preferred = possiblePdLeaders({ pdLeader: undefined, pdPriorities }, up);
  const isOutranked = up.some((member) => member.id === pdLeader && !preferred.includes(member));
  return isOutranked ? new Map() : pdPriorities;
}
