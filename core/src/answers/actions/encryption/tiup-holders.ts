/** Reads and edits the encryption settings of the stores in TiUP's stored topology. */

import { stringText } from '../../../base/text/edit/render';
import type { ClusterState } from '../action';
import type { KeyHolder } from './key-holder';
import { encryptionPrefix, entriesUnder, methodKey } from './master-key';

/** Returns a `KeyHolder` for each store: its encryption settings, and a function that writes a master key into them. */
export function tiupHolders({ topology }: ClusterState): KeyHolder[] {
  return [...topology.servers.values()].flatMap(({ id, role }): KeyHolder[] => {
    if (role !== 'tikv' && role !== 'tiflash') return [];
    // Two maps of the topology configure a store: one is shared by its role, and the store's own map overrides that.
    const [sharedMapName, storeMapName] =
      role === 'tikv'
        ? ['server_configs > tikv', `${id} > config`]
        : ['server_configs > tiflash-learner', `${id} > learner_config`];
    const yamlSettings = [sharedMapName, storeMapName].flatMap((mapName) => [
      ...encryptionSettingsOf({ topology }, mapName),
    ]);
    return [
      {
        id,
        encryption: new Map(
          yamlSettings.map(([key, text]) => [key, text[0] === '"' ? JSON.parse(text) : text]),
        ),
        withKey: (state, table, key, keyedState) => {
          // `keyedState` is a later state in which the store already uses the key. Edit the store's own map if that map
          // has encryption settings in either state.
          const mapName = [state, keyedState].some((one) => encryptionSettingsOf(one, storeMapName).size > 0)
            ? storeMapName
            : sharedMapName;
          const path = `${encryptionPrefix}${table}.`;
          const values = new Map(
            [...(state.topology.maps.get(mapName) ?? [])].filter(([name]) => !name.startsWith(path)),
          );
          // `master-key` is written only for a rollback to an unencrypted configuration. The store still needs the key
          // to start, but encryption must be off.
          if (table === 'master-key') values.set(encryptionPrefix + methodKey, 'plaintext');
          for (const [field, value] of key) values.set(path + field, yamlText(value));
          const maps = new Map(state.topology.maps).set(mapName, values);
          return { ...state, topology: { ...state.topology, maps } };
        },
      },
    ];
  });
}

function encryptionSettingsOf({ topology }: Pick<ClusterState, 'topology'>, mapName: string) {
  return entriesUnder(topology.maps.get(mapName) ?? [], encryptionPrefix);
}

/** Returns a string as YAML. A plain file path stays unquoted. */
function yamlText(value: string): string {
  return /^\/[\w./-]+$/.test(value) ? value : stringText(value);
}
