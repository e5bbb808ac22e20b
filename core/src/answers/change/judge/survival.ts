/** Whether a state survives the failures that both ends of the change survive. */

import { cached } from '../../../base/collections/maps';
import { once } from '../../../base/collections/remembered';
import { message, tr } from '../../../base/messages/message';
import { toEnd } from '../../../base/steps';
import type { Description } from '../../../model/description/describe';
import { withStores } from '../../../model/description/with-stores';
import type { ClusterState } from '../../actions/action';
import { survivalClasses } from '../../judge/data-classes';
import { safetyQuestion } from '../../survive/question';
import { answeringSafety } from '../../survive/survive';
import { endOf } from '../end';
import { followRules, partsOf, takeWantedPolicies, withParts } from '../parts';
import type { Runbook } from '../runbook';
import { sqlEntries } from '../state';
import type { Flaw } from './flaw';

const sentence = tr('{why}');

/** `ids`: the nodes that serve in the state. */
export function survivalJudge(book: Runbook): (state: ClusterState, ids: ReadonlySet<string>) => Flaw[] {
  const { sides } = book;
  const ends = () => [sides.today.description, endOf(book)];
  const endFacts = once(() => ends().map(factsOf));
  const safety = (cluster: Description, level: string) => {
    const asked = safetyQuestion(cluster, { require: level });
    return asked.ok ? toEnd(answeringSafety(cluster, asked.result)) : undefined;
  };
  const { plan, description } = sides.wanted;
  const names = new Set([plan?.objectives.survive?.value, description.levels[0], 'host']);
  const levels = [...names]
    .filter((level) => level !== undefined)
    .map((level) => ({
      level,
      isKept: once(() => ends().every((end) => safety(end, level)?.answer === 'safe')),
    }));
  const lostIn = (cluster: Description) =>
    levels.flatMap(({ level, isKept }): Flaw[] => {
      const found = safety(cluster, level);
      if (found === undefined || found.answer === 'safe' || !isKept()) return [];
      const why = message(sentence, { why: found.sentence });
      return [{ key: `survive ${level}`, harm: 'objective', why }];
    });
  const known = new Map<string, Flaw[]>();
  return (state, ids) => {
    const cluster = describeState(book, state, ids);
    const { quorums, servers } = factsOf(cluster);
    const covered = endFacts().filter(
      (end) => end.quorums === quorums && end.servers.every((one) => servers.includes(one)),
    );
    if (covered.some((end) => end.servers.length === servers.length || keepsCopiesApart(cluster))) return [];
    return cached(known, `${quorums} ${servers}`, () => lostIn(cluster));
  };
}

/** Then more stores take nothing away from what a cluster survives. Otherwise PD may put two copies into one place. */
function keepsCopiesApart(cluster: Description): boolean {
  const machines = cluster.nodes.flatMap(({ role, machine }) => (role === 'tikv' ? machine : []));
  return (
    new Set(machines).size === machines.length &&
    survivalClasses(cluster).every(({ rules }) =>
      rules.every(({ locationLabels }) => locationLabels.length > 0),
    )
  );
}

/** What `survive` depends on, as text: PD's members and the rules; the TiDB servers and the stores with their labels. */
function factsOf(cluster: Description): { readonly quorums: string; readonly servers: readonly string[] } {
  const idsOf = (role: string) => cluster.nodes.flatMap((node) => (node.role === role ? node.id : []));
  const rules = survivalClasses(cluster).map((one) =>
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
  const stores = cluster.stores
    .filter(({ node }) => node.role === 'tikv')
    .map(({ node, store }) => `${node.id} ${store.labels.map(({ key, value }) => `${key}=${value}`).sort()}`);
  return { quorums: `${idsOf('pd').sort()} ${rules.sort()}`, servers: [...idsOf('tidb'), ...stores] };
}

/** The cluster with the nodes of a state, and with its data under the rules that PD then holds. */
function describeState(book: Runbook, state: ClusterState, ids: ReadonlySet<string>): Description {
  const { sides, start, difference } = book;
  const { cluster, dead, sql } = state;
  const wanted = sides.wanted.description;
  // New labels may rename the places, and all nodes must use the same names.
  const isRelabelled = difference.relabelled.some(({ id }) => labelsIn(state, id) !== labelsIn(start, id));
  const placed = new Map(isRelabelled ? wanted.nodes.map((node) => [node.id, node]) : []);
  const nodes = new Map(
    cluster.nodes
      .filter(({ id }) => ids.has(id))
      .map((node) => [node.id, { ...(placed.get(node.id) ?? node), isDown: dead.has(node.id) }]),
  );
  const stores = cluster.stores.flatMap((one) => {
    const node = nodes.get(one.node.id);
    return node === undefined ? [] : [{ ...one, node }];
  });
  const parts = partsOf(sides);
  const hasNewPolicies = [...sqlEntries(difference.after), ...start.sql].some(
    ([name]) => sql.get(name) !== start.sql.get(name),
  );
  if (hasNewPolicies) takeWantedPolicies(parts);
  followRules(parts, cluster, wanted.unknownLabels);
  // The Regions move, so a dump no longer says where they are.
  const dumps = cluster.dumps.filter((dump) => dump !== 'store' && dump !== 'region');
  return withParts(withStores({ ...cluster, dumps, nodes: [...nodes.values()] }, stores), parts);
}

function labelsIn({ cluster }: ClusterState, id: string): string {
  return JSON.stringify(cluster.stores.find(({ node }) => node.id === id)?.store.labels);
}
