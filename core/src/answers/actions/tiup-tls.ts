/** Models `tiup cluster tls`. Source: pingcap/tiup, `Manager.TLS`, `checkTLSEnv` and `buildTLSTask`. */

import { message, tr } from '../../base/messages/message';
import type { Action } from './action';
import { checkEncryptedStart } from './encryption/starts';
import { refusalIfAnyNodeDead, tiupCommand, withTopologyEdits } from './tiup';

/** The position of `enable_tls` in the stored topology. */
export const tlsField = { owner: 'global', key: 'enable_tls' } as const;

const severalMembers = tr('TiUP switches TLS only while PD has one member, and it has {count}.');

/**
 * Returns an action that writes the certificates and all configurations, and then stops and starts the whole cluster.
 * `yamlValue` is the new text of `enable_tls` in the topology, or undefined to delete the key.
 */
export function switchTls(hasTls: boolean, yamlValue: string | undefined): Action {
  return {
    commands: (access) => [tiupCommand(access, 'tls', hasTls ? 'enable' : 'disable')],
    apply: (state) => {
      const count = [...state.topology.servers.values()].filter(({ role }) => role === 'pd').length;
      if (count !== 1) return { refusal: message(severalMembers, { count }) };
      const switched = withTopologyEdits({ ...state, described: { ...state.described, hasTls } }, [
        { ...tlsField, value: yamlValue },
      ]);
      return refusalIfAnyNodeDead(state) ?? checkEncryptedStart(state, switched, () => true);
    },
    undo: ({ topology }) => [switchTls(!hasTls, topology.maps.get(tlsField.owner)?.get(tlsField.key))],
  };
}
