/**
 * Finds the values that TiUP drops from a scale-out file, and that differ from those of the running cluster. Source:
 * pingcap/tiup, pkg/cluster/spec/parse_topology.go.
 */

import { type Finding, newFinding } from '../../base/findings/finding';
import { tr } from '../../base/messages/message';
import { sameJson } from '../../base/text/json/value';
import { asMap, asScalar, mapAt } from '../../base/text/tree/walk';
import type { Cluster } from '../../input/cluster/cluster';
import { configContextOf } from '../../input/config/maps';
import { type ConfigEntry, configEntries, findPath } from '../../input/formats/keys';
import { decodeUntyped } from '../../input/formats/tiup/decode';
import { topologyOf } from '../../input/formats/tiup/of-cluster';
import { droppedInScaleOut } from '../../input/formats/tiup/shape/topology';
import { configComponents, configKey } from '../../input/schemas/config/catalogue';
import { isSameValue } from '../../model/difference/settings';

export const droppedValueCode = 'tiup/ignored-in-scale-out';

const messages = {
  ofInstance: tr(
    'TiUP drops {key} from a scale-out file, so the new instances get the different value of the running cluster. Move it to each new instance, or remove it.',
  ),
  ofCluster: tr(
    'TiUP drops {key} from a scale-out file, so the new instances get the different value of the running cluster. An instance cannot have its own, so remove it.',
  ),
};

/** Matches the keys that an instance can also state for itself. */
const instanceKeys = /^(?:server_configs\.|global\.(?:\w+_dir|ssh_port|resource_control\.))/;

/** Returns a warning for each dropped value of the scale-out file `part` that `base` does not have. */
export function droppedValues(part: Cluster, base: Cluster): Finding[] {
  return [...droppedInScaleOut].flatMap((section) => {
    const map = mapAt(asMap(part.root), section);
    return (map ? configEntries(map) : []).flatMap((entry) => {
      const isStated = entry.value?.kind !== 'map' && decodeUntyped(entry.value) !== null;
      if (!isStated || asScalar(entry.value)?.template || repeatsToday(section, entry, base)) return [];
      const key = `${section}.${entry.key}`;
      const template = instanceKeys.test(key) ? messages.ofInstance : messages.ofCluster;
      return newFinding(droppedValueCode, 'warning', entry.pair.key, template, { args: { key } });
    });
  });
}

function repeatsToday(section: string, { key, value }: ConfigEntry, base: Cluster): boolean {
  const written = findPath(mapAt(asMap(base.root), section), key)?.value;
  if (sameJson(decodeUntyped(written), decodeUntyped(value))) return true;
  const after = asScalar(value)?.text;
  if (after === undefined) return false;
  if (section === 'global' || section === 'monitored') {
    // TiUP detects the platform of each new machine.
    if (key === 'arch' || key === 'os') return true;
    const withoutSlash = (text: string) => text.replace(/(?<=.)\/+$/, '');
    const today = topologyOf(base)[section][key];
    return today === undefined ? !decodeUntyped(value) : withoutSlash(`${today}`) === withoutSlash(after);
  }
  const component = configComponents.find((name) => key.startsWith(`${name}.`));
  return isSameValue(
    { before: asScalar(written)?.text, after },
    component && configKey(component, key.slice(component.length + 1)),
    component && configContextOf(base, component),
  );
}
