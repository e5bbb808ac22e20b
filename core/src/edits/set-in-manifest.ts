/** Writes a server's setting into a manifest of TiDB Operator. */

import { setPath } from '../base/text/edit/edit';
import type { EditValue } from '../base/text/edit/render';
import { setTomlValue } from '../base/text/edit/toml-edit';
import type { Edit } from '../base/text/tree/node';
import { find, resolve } from '../base/text/tree/walk';
import type { PodSet } from '../input/cluster/pod-set';
import { tomlSourceScalarOf } from '../input/formats/operator/config/config';

/** Sets the key with nested keys: in a manifest's maps, a dot does not separate sections. */
export function setInManifest(
  { role, pods, config }: PodSet,
  path: readonly string[],
  value: EditValue,
): readonly Edit[] {
  const configNode = resolve(find(pods, 'config')?.value);
  // The settings are either TOML text or a YAML map. TOML text is under the key `config` or in a ConfigMap.
  const toml =
    configNode?.kind === 'scalar' && configNode.text.trim() !== ''
      ? configNode
      : config && tomlSourceScalarOf(config);
  if (toml !== undefined) return setTomlValue(toml, path, value);
  // TiDB Operator keeps only the legacy fields of a map. PD's replication is among them, but newer settings are not.
  if (configNode?.kind === 'map' && (role === 'pd' || configNode.pairs.length > 0))
    return setPath(configNode, path, value);
  const table = path.length > 1 ? `[${path.slice(0, -1).join('.')}]\n` : '';
  return setPath(pods, ['config'], `${table}${path.at(-1)} = ${JSON.stringify(value)}\n`);
}
