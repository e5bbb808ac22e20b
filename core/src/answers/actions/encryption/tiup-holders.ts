/** Reads and edits the encryption settings of the stores in TiUP's stored topology. */

import { stringText } from '../../../base/text/edit/render';
import type { ClusterState } from '../action';
import type { KeyHolder } from './key-holder';
import { below, encryptionPrefix, methodKey } from './master-key';

export function tiupHolders({ topology }: ClusterState): KeyHolder[] {
  return [...topology.servers.values()].flatMap(({ id, role }): KeyHolder[] => {
    if (role !== 'tikv' && role !== 'tiflash') return [];
    const [shared, own] =
      role === 'tikv'
        ? ['server_configs > tikv', `${id} > config`]
        : ['server_configs > tiflash-learner', `${id} > learner_config`];
    const written = [shared, own].flatMap((owner) => [...settingsOf({ topology }, owner)]);
    return [
      {
        id,
        encryption: new Map(written.map(([key, text]) => [key, text[0] === '"' ? JSON.parse(text) : text])),
        withKey: (state, table, key, reached) => {
          const owner = [state, reached].some((one) => settingsOf(one, own).size > 0) ? own : shared;
          const path = `${encryptionPrefix}${table}.`;
          const values = new Map(
            [...(state.topology.maps.get(owner) ?? [])].filter(([name]) => !name.startsWith(path)),
          );
          if (table === 'master-key') values.set(encryptionPrefix + methodKey, 'plaintext');
          for (const [field, value] of key) values.set(path + field, yamlText(value));
          const maps = new Map(state.topology.maps).set(owner, values);
          return { ...state, topology: { ...state.topology, maps } };
        },
      },
    ];
  });
}

function settingsOf({ topology }: Pick<ClusterState, 'topology'>, owner: string) {
  return below(topology.maps.get(owner) ?? [], encryptionPrefix);
}

/** Returns a string as YAML. A plain file path stays unquoted. */
function yamlText(value: string): string {
  return /^\/[\w./-]+$/.test(value) ? value : stringText(value);
}
