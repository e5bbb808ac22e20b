/** Reads a component's configuration in a manifest, which is either TOML in a string or a YAML map. */

import { remembered } from '../../../../base/collections/remembered';
import { type Json, toJson } from '../../../../base/text/json/value';
import { type ParsedToml, parseToml } from '../../../../base/text/toml/toml';
import type { MapNode, ScalarNode, YamlNode } from '../../../../base/text/tree/node';
import { resolve } from '../../../../base/text/tree/walk';
import { type ConfigEntry, configEntries } from '../../keys';

/** Maps the root of each parsed TOML text to the YAML scalar that holds the text. */
const scalarByTomlRoot = new WeakMap<MapNode, ScalarNode>();

/** Parses the text of a YAML scalar as TOML. The result is cached for as long as the scalar lives. */
export const tomlOf = remembered((scalar: ScalarNode): ParsedToml => {
  const toml = parseToml(scalar);
  scalarByTomlRoot.set(toml.root, scalar);
  return toml;
});

/** Returns the scalar that a TOML configuration was parsed from, or undefined if the configuration is YAML. */
export function tomlSourceScalarOf(config: MapNode): ScalarNode | undefined {
  return scalarByTomlRoot.get(config);
}

/** Returns a configuration as a tree, whether it is TOML or YAML. Returns undefined if there is none. */
export function configTree(node: YamlNode | undefined): MapNode | undefined {
  const resolvedNode = resolve(node);
  switch (resolvedNode?.kind) {
    case 'map':
      return resolvedNode;
    case 'scalar':
      return resolvedNode.text.trim() === '' ? undefined : tomlOf(resolvedNode).root;
    default:
      return undefined;
  }
}

/**
 * Returns the values of a configuration by their dotted keys. If a key is written twice, such as once nested and once
 * with dots, the later value counts.
 */
export function configValues(node: YamlNode | undefined): ReadonlyMap<string, Json> {
  return new Map(configLeaves(node).map(({ key, value }) => [key, toJson(value, 'yaml12')]));
}

/** Returns the settings that have a value. The entries for the sections that contain them are left out. */
export function configLeaves(node: YamlNode | undefined): ConfigEntry[] {
  const tree = configTree(node);
  return tree === undefined ? [] : configEntries(tree).filter(({ value }) => value?.kind !== 'map');
}
