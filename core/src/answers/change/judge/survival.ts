/**
 * Checks each intermediate state of a change: it must survive any failure that the cluster survives both before and
 * after the change.
 */

import { cached } from '../../../base/collections/maps';
import { once } from '../../../base/collections/remembered';
import { message, tr } from '../../../base/messages/message';
import { toEnd } from '../../../base/steps';
import type { Description } from '../../../model/description/describe';
import { plannedLevels } from '../../../model/description/planned-places';
import { withStores } from '../../../model/description/with-stores';
import type { ClusterState } from '../../actions/action';
import { survivalClasses } from '../../judge/data-classes';
import { judgedLevels } from '../../size/worsened';
import { safetyQuestion } from '../../survive/question';
import { answeringSafety } from '../../survive/survive';
import { followRules, partsOf, takeWantedPolicies, withParts } from '../parts';
import type { Runbook } from '../runbook';
import { sqlEntries } from '../state';
import type { Flaw } from './flaw';

const whyOnly = tr('{why}');

/**
 * Returns a function that lists the survival flaws of a state. That function also takes the ids of the nodes that
 * serve in the state.
 */
export function survivalJudge(runbook: Runbook): (state: ClusterState, ids: ReadonlySet<string>) => Flaw[] {
  const { sides } = runbook;
  const startAndEnd = () => [sides.today.described, sides.end()];
  const endInputs = once(() => startAndEnd().map(survivalInputsOf));
  const survivalAt = (described: Description, level: string) => {
    const question = safetyQuestion(described, { require: level });
    return question.ok ? toEnd(answeringSafety(described, question.result)) : undefined;
  };
  const levels = [
    ...new Set(
      judgedLevels(sides.wanted.described).map(({ level, isMachine }) => (isMachine ? 'host' : level)),
    ),
  ].map((level) => ({
    level,
    isSurvivedAtEnds: once(() => startAndEnd().every((end) => survivalAt(end, level)?.answer === 'safe')),
  }));
  const flawsIn = (described: Description) =>
    levels.flatMap(({ level, isSurvivedAtEnds }): Flaw[] => {
      const result = survivalAt(described, level);
      if (result === undefined || result.answer === 'safe' || !isSurvivedAtEnds()) return [];
      const why = message(whyOnly, { why: result.sentence });
      return [{ key: `survive ${level}`, harm: 'objective', why }];
    });
  const flawsCache = new Map<string, Flaw[]>();
  return (state, ids) => {
    const described = describeState(runbook, state, ids);
    const { pdAndRules, servers } = survivalInputsOf(described);
    // Skip a state that is at least as safe as one end of the change. Such a state has the same PD members and
    // placement rules as that end, and all of its TiDB and TiKV servers. Any extra servers must do no harm.
    const containedEnds = endInputs().filter(
      (end) => end.pdAndRules === pdAndRules && end.servers.every((one) => servers.includes(one)),
    );
    if (containedEnds.some((end) => end.servers.length === servers.length || keepsCopiesApart(described)))
      return [];
    return cached(flawsCache, `${pdAndRules} ${servers}`, () => flawsIn(described));
  };
}

/**
 * Returns true if PD keeps copies apart: each TiKV has its own machine, PD knows the plan's levels, and each rule has
 * location labels. Extra stores then cannot make the cluster less safe.
 */
function keepsCopiesApart(described: Description): boolean {
  const machines = described.nodes.flatMap(({ role, machine }) => (role === 'tikv' ? machine : []));
  return (
    new Set(machines).size === machines.length &&
    plannedLevels(described.nodes, described.levels).length === 0 &&
    survivalClasses(described).every(({ rules }) =>
      rules.every(({ locationLabels }) => locationLabels.length > 0),
    )
  );
}

/**
 * Returns the inputs of the `survive` command as comparable text. `pdAndRules` has PD's members and the placement rules.
 * `servers` has the TiDB servers, and the TiKV stores with their labels.
 */
function survivalInputsOf(described: Description): {
  readonly pdAndRules: string;
  readonly servers: readonly string[];
} {
  const idsOf = (role: string) => described.nodes.flatMap((node) => (node.role === role ? node.id : []));
  const rules = survivalClasses(described).map((one) =>
    JSON.stringify(one.rules, [
      'role',
      'count',
      'labelConstraints',
      'key',
      'op',
      'values',
      'locationLabels',
      'isolationLevel',
    ]),
  );
  const stores = described.stores
    .filter(({ node }) => node.role === 'tikv')
    .map(({ node, store }) => `${node.id} ${store.labels.map(({ key, value }) => `${key}=${value}`).sort()}`);
  return { pdAndRules: `${idsOf('pd').sort()} ${rules.sort()}`, servers: [...idsOf('tidb'), ...stores] };
}

/**
 * Returns the description of the cluster in `state`. It has only the nodes in `ids`, and uses that state's placement
 * rules.
 */
function describeState(runbook: Runbook, state: ClusterState, ids: ReadonlySet<string>): Description {
  const { sides, start, difference } = runbook;
  const { described, dead, sql } = state;
  const wanted = sides.wanted.described;
  // Relabelling may rename locations. Once it has begun, take the nodes from the wanted cluster, so that all use the
  // same names.
  const isRelabelled = difference.relabelled.some(({ id }) => labelsIn(state, id) !== labelsIn(start, id));
  const relabelledNodes = new Map(isRelabelled ? wanted.nodes.map((node) => [node.id, node]) : []);
  const nodes = new Map(
    described.nodes
      .filter(({ id }) => ids.has(id))
      .map((node) => [node.id, { ...(relabelledNodes.get(node.id) ?? node), isDown: dead.has(node.id) }]),
  );
  const stores = described.stores.flatMap((one) => {
    const node = nodes.get(one.node.id);
    return node === undefined ? [] : [{ ...one, node }];
  });
  // A part is a share of the data that has the same placement rules. Each part gets the rules of this state.
  const parts = partsOf(sides);
  const hasNewPolicies = [...sqlEntries(difference.after), ...start.sql].some(
    ([name]) => sql.get(name) !== start.sql.get(name),
  );
  if (hasNewPolicies) takeWantedPolicies(parts);
  followRules(parts, described, wanted.unknownLabels);
  // The Regions move, so the dumps no longer show where they are.
  const dumps = described.dumps.filter((dump) => dump !== 'store' && dump !== 'region');
  return withParts(withStores({ ...described, dumps, nodes: [...nodes.values()] }, stores), parts);
}

/** Returns the cluster after the steps so far. Until a node joins or the rules change, that is today's, with its dumps. */
export function describeNow(runbook: Runbook): Description {
  const { sides, start, state, difference } = runbook;
  const joined = runbook.presentInstances(difference.added);
  if (joined.length === 0 && state.described.rules === start.described.rules) return sides.today.described;
  const present = [...runbook.presentInstances(difference.before.instances), ...joined];
  return describeState(runbook, state, new Set(present.map(({ id }) => id)));
}

function labelsIn({ described }: ClusterState, id: string): string {
  return JSON.stringify(described.stores.find(({ node }) => node.id === id)?.store.labels);
}
