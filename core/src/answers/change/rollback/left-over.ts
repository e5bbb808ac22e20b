/** Compares two states of one plan in everything that commands can change. */

import { objectChanges } from '../../../input/formats/operator/update/stored-object';
import type { ClusterState } from '../../actions/action';
import { labelsKey, type Values } from '../../actions/stored-topology';
import { ruleTexts } from '../state';

/** Matches the entries that exist only once a statement sets them. Only the rollback's statement has their old value. */
const setInSql = /^(?:CONFIG|GLOBAL|TIFLASH REPLICA)\b/;

const none: Values = new Map();

/** Returns the names of the nodes, settings, rules and fields in which `reached` differs from `old`. */
export function leftOver(reached: ClusterState, old: ClusterState): string[] {
  const both = (values: (state: ClusterState) => Values) => differing(values(reached), values(old));
  return [
    ...both(serversOf),
    ...settingsLeft(reached, old),
    ...objectsLeft(reached, old),
    ...both(({ pdSettings }) => pdSettings).filter((key) => old.pdSettings.get(key)),
    ...both(({ sql }) => sql).filter((name) => old.sql.has(name) || !setInSql.test(name)),
    ...(reached.cluster.rules === old.cluster.rules ? [] : both(({ cluster }) => ruleTexts(cluster.rules))),
    ...(reached.cluster.stores === old.cluster.stores ? [] : both(labelsOf)),
  ];
}

function differing(one: Values = none, other: Values = none): string[] {
  if (one === other) return [];
  return [...new Set([...one.keys(), ...other.keys()])].filter((key) => one.get(key) !== other.get(key));
}

function serversOf({ topology: { servers, leaving } }: ClusterState): Values {
  return new Map([...servers.keys()].map((id) => [id, `${leaving.has(id)}`]));
}

function labelsOf({ cluster, topology }: ClusterState): Values {
  return new Map(
    cluster.stores
      .filter(({ node }) => topology.servers.has(node.id))
      .map(({ node, store }) => [
        `${node.id} > ${labelsKey}`,
        `${store.labels.map(({ key, value }) => `${key}=${value}`).sort()}`,
      ]),
  );
}

/** Returns the topology keys that differ. The maps of a server that has left still exist, and are ignored. */
function settingsLeft({ topology: reached }: ClusterState, { topology: old }: ClusterState): string[] {
  const isThere = (owner: string) => !owner.includes(':') || old.servers.has(owner.split(' ')[0] ?? '');
  return [...reached.maps]
    .filter(([owner]) => isThere(owner))
    .flatMap(([owner, values]) => differing(values, old.maps.get(owner)).map((key) => `${owner} > ${key}`));
}

function objectsLeft({ objects: reached }: ClusterState, { objects: old }: ClusterState): string[] {
  return [...new Set([...reached.keys(), ...old.keys()])].flatMap((key) => {
    const [one, other] = [reached.get(key), old.get(key)];
    if (one === other) return [];
    if (one === undefined || other === undefined) return [key];
    return objectChanges(one, other).map(([path]) => `${key} > ${path.join('.')}`);
  });
}
