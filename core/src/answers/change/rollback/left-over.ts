/** Compares the state that a rollback reaches with the state that it should restore. */

import { objectChanges } from '../../../input/formats/operator/update/stored-object';
import type { ClusterState } from '../../actions/action';
import { labelsKey, type YamlValues } from '../../actions/stored-topology';
import { ruleTexts } from '../state';

/**
 * Matches the keys that appear in `ClusterState.sql` only after a SQL statement has set them. If the state before the
 * change lacks such a key, there is no value to compare.
 */
const trackedOnceSet = /^(?:CONFIG|GLOBAL|TIFLASH REPLICA)\b/;

const noValues: YamlValues = new Map();

/**
 * Returns the names of the nodes, settings, rules and fields in which `reached` differs from `old`. A PD setting
 * without a known old value is skipped.
 */
export function unrestoredNames(reached: ClusterState, old: ClusterState): string[] {
  const differingIn = (valuesOf: (state: ClusterState) => YamlValues) =>
    differingKeys(valuesOf(reached), valuesOf(old));
  return [
    ...differingIn(serversOf),
    ...differingSettings(reached, old),
    ...differingObjectFields(reached, old),
    ...differingIn(({ pdSettings }) => pdSettings).filter((key) => old.pdSettings.get(key)),
    ...differingIn(({ sql }) => sql).filter((name) => old.sql.has(name) || !trackedOnceSet.test(name)),
    ...(reached.described.rules === old.described.rules
      ? []
      : differingIn(({ described }) => ruleTexts(described.rules))),
    ...(reached.described.stores === old.described.stores
      ? []
      : [...differingIn(labelsOf), ...differingIn(weightsOf)]),
  ];
}

function differingKeys(one: YamlValues = noValues, other: YamlValues = noValues): string[] {
  if (one === other) return [];
  return [...new Set([...one.keys(), ...other.keys()])].filter((key) => one.get(key) !== other.get(key));
}

/** Returns for each server id whether the server is leaving, as the text `true` or `false`. */
function serversOf({ topology: { servers, leaving } }: ClusterState): YamlValues {
  return new Map([...servers.keys()].map((id) => [id, `${leaving.has(id)}`]));
}

function labelsOf({ described, topology }: ClusterState): YamlValues {
  return new Map(
    described.stores
      .filter(({ node }) => topology.servers.has(node.id))
      .map(({ node, store }) => [
        `${node.id} > ${labelsKey}`,
        `${store.labels.map(({ key, value }) => `${key}=${value}`).sort()}`,
      ]),
  );
}

function weightsOf({ described, topology }: ClusterState): YamlValues {
  return new Map(
    described.stores
      .filter(({ node }) => topology.servers.has(node.id))
      .map(({ node, store }) => [`${node.id} > region_weight`, `${store.regionWeight}`]),
  );
}

/** Returns the topology keys that differ, ignoring servers that are not in the old topology. */
function differingSettings({ topology: reached }: ClusterState, { topology: old }: ClusterState): string[] {
  // The topology's YAML maps are keyed by owner: a section such as `global`, or a text that starts with a server's
  // `host:port`. A server's maps stay in the state after it is removed.
  const ownerExists = (owner: string) => !owner.includes(':') || old.servers.has(owner.split(' ')[0] ?? '');
  return [...reached.maps]
    .filter(([owner]) => ownerExists(owner))
    .flatMap(([owner, values]) =>
      differingKeys(values, old.maps.get(owner)).map((key) => `${owner} > ${key}`),
    );
}

function differingObjectFields({ objects: reached }: ClusterState, { objects: old }: ClusterState): string[] {
  return [...new Set([...reached.keys(), ...old.keys()])].flatMap((key) => {
    const [one, other] = [reached.get(key), old.get(key)];
    if (one === other) return [];
    if (one === undefined || other === undefined) return [key];
    return objectChanges(one, other).map(([path]) => `${key} > ${path.join('.')}`);
  });
}
