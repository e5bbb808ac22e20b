/** The values in force by their paths: `tikv_servers[0].data_dir`, `global.custom.name`. */

import type { Json } from '#core/base/text/json/value';
import type { MapNode } from '#core/base/text/tree/node';
import { asMap, asScalar, entries, find } from '#core/base/text/tree/walk';
import { decodeUntypedMap } from '#core/input/formats/tiup/decode';
import type { EffectiveTopology, TiupFieldValue, TiupFieldValues } from '#core/input/formats/tiup/effective';

export function valuePaths(topology: EffectiveTopology): ReadonlyMap<string, Json> {
  const paths = new Map<string, Json>();
  const put = (prefix: string, values: TiupFieldValues | Readonly<Record<string, Json>>) => {
    for (const [name, value] of Object.entries<TiupFieldValue | Json>(values))
      paths.set(`${prefix}.${name}`, value);
  };
  // All its fields are text, also where they look like a number.
  const putLimits = (prefix: string, owner: MapNode | undefined) => {
    const limits = asMap(find(owner, 'resource_control')?.value);
    for (const { key, value } of limits === undefined ? [] : entries(limits))
      paths.set(`${prefix}.resource_control.${key.text}`, asScalar(value)?.text ?? '');
  };
  const global = asMap(find(topology.root, 'global')?.value);
  put('global', topology.global);
  putLimits('global', global);
  const custom = find(global, 'custom');
  put('global.custom', decodeUntypedMap(custom?.value));
  put('monitored', topology.monitored);
  put('component_versions', topology.componentVersions);
  put('component_sources', topology.componentSources);
  const counts = new Map<string, number>();
  for (const { section, values, node } of topology.instances) {
    const at = counts.get(section.name) ?? 0;
    counts.set(section.name, at + 1);
    put(`${section.name}[${at}]`, values);
    putLimits(`${section.name}[${at}]`, node);
  }
  return paths;
}
