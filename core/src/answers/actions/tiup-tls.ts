/** Models `tiup cluster tls`. Source: pingcap/tiup, `Manager.TLS`, `checkTLSEnv` and `buildTLSTask`. */

import { message, tr } from '../../base/messages/message';
import type { Action } from './action';
import { started } from './encryption/starts';
import { deadNode, edited, tiupCommand } from './tiup';

export const tlsField = { owner: 'global', key: 'enable_tls' } as const;

const severalMembers = tr('TiUP switches TLS only while PD has one member, and it has {count}.');

/**
 * Returns an action that writes the certificates and all configurations, and then stops and starts the whole cluster.
 * `written` is the new value of `enable_tls`.
 */
export function switchTls(hasTls: boolean, written: string | undefined): Action {
  return {
    commands: (access) => [tiupCommand(access, 'tls', hasTls ? 'enable' : 'disable')],
    apply: (state) => {
      const count = [...state.topology.servers.values()].filter(({ role }) => role === 'pd').length;
      if (count !== 1) return { refusal: message(severalMembers, { count }) };
      const switched = edited({ ...state, cluster: { ...state.cluster, hasTls } }, [
        { ...tlsField, value: written },
      ]);
      return deadNode(state) ?? started(state, switched, () => true);
    },
    undo: ({ topology }) => [switchTls(!hasTls, topology.maps.get(tlsField.owner)?.get(tlsField.key))],
  };
}
