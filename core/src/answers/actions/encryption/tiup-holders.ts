/** Reads and edits the encryption settings of the stores in TiUP's stored topology. */

import { stringText } from '../../../base/text/edit/render';
import type { ClusterState } from '../action';
import type { KeyHolder } from './key-holder';
import { encryptionPrefix, entriesUnder, methodKey } from './master-key';

/**
 * Returns one holder for each store. An owner names a map of the topology: the settings that all stores of a role
 * share, or the store's own settings, which override them.
 */
export function tiupHolders({ topology }: ClusterState): KeyHolder[] {
  return [...topology.servers.values()].flatMap(({ id, role }): KeyHolder[] => {
    if (role !== 'tikv' && role !== 'tiflash') return [];
    const [sharedOwner, storeOwner] =
      role === 'tikv'
        ? ['server_configs > tikv', `${id} > config`]
        : ['server_configs > tiflash-learner', `${id} > learner_config`];
    const yamlSettings = [sharedOwner, storeOwner].flatMap((owner) => [
      ...encryptionSettingsOf({ topology }, owner),
    ]);
    return [
      {
        id,
        encryption: new Map(
          yamlSettings.map(([key, text]) => [key, text[0] === '"' ? JSON.parse(text) : text]),
        ),
        withKey: (state, table, key, keyedState) => {
          // Edit the store's own map if it has encryption settings in either state.
          const owner = [state, keyedState].some((one) => encryptionSettingsOf(one, storeOwner).size > 0)
            ? storeOwner
            : sharedOwner;
          const path = `${encryptionPrefix}${table}.`;
          const values = new Map(
            [...(state.topology.maps.get(owner) ?? [])].filter(([name]) => !name.startsWith(path)),
          );
          // A rollback that must keep the master key still turns encryption off.
          if (table === 'master-key') values.set(encryptionPrefix + methodKey, 'plaintext');
          for (const [field, value] of key) values.set(path + field, yamlText(value));
          const maps = new Map(state.topology.maps).set(owner, values);
          return { ...state, topology: { ...state.topology, maps } };
        },
      },
    ];
  });
}

function encryptionSettingsOf({ topology }: Pick<ClusterState, 'topology'>, owner: string) {
  return entriesUnder(topology.maps.get(owner) ?? [], encryptionPrefix);
}

/** Returns a string as YAML. A plain file path stays unquoted. */
function yamlText(value: string): string {
  return /^\/[\w./-]+$/.test(value) ? value : stringText(value);
}
