/** Reads a component's configuration in a manifest, which is either TOML in a string or a YAML map. */

import { remembered } from '../../../../base/collections/remembered';
import { type Json, toJson } from '../../../../base/text/json/value';
import { type ParsedToml, parseToml } from '../../../../base/text/toml/toml';
import type { MapNode, ScalarNode, YamlNode } from '../../../../base/text/tree/node';
import { resolve } from '../../../../base/text/tree/walk';
import { type ConfigEntry, configEntries } from '../../keys';

const hosts = new WeakMap<MapNode, ScalarNode>();

/** Returns the TOML of a scalar. It is parsed once, for as long as the scalar lives. */
export const tomlOf = remembered((scalar: ScalarNode): ParsedToml => {
  const toml = parseToml(scalar);
  hosts.set(toml.root, scalar);
  return toml;
});

/** Returns the scalar that a TOML configuration was parsed from, or undefined if the configuration is YAML. */
export function tomlHostOf(config: MapNode): ScalarNode | undefined {
  return hosts.get(config);
}

/** Returns a configuration as a tree, whether it is TOML or YAML. Returns undefined if there is none. */
export function configTree(node: YamlNode | undefined): MapNode | undefined {
  const found = resolve(node);
  switch (found?.kind) {
    case 'map':
      return found;
    case 'scalar':
      return found.text.trim() === '' ? undefined : tomlOf(found).root;
    default:
      return undefined;
  }
}

/** Returns the values of a configuration by their dotted keys. Of two spellings of a key, the later one counts. */
export function configValues(node: YamlNode | undefined): ReadonlyMap<string, Json> {
  return new Map(configLeaves(node).map(({ key, value }) => [key, toJson(value, 'yaml12')]));
}

/** Returns the settings of a configuration without the sections that hold them. */
export function configLeaves(node: YamlNode | undefined): ConfigEntry[] {
  const tree = configTree(node);
  return tree === undefined ? [] : configEntries(tree).filter(({ value }) => value?.kind !== 'map');
}
