/** Provides the actions on TiCDC's changefeeds. Source: pingcap/docs, ticdc-manage-changefeed.md. */

import type { Action, ClusterAccess } from './action';
import { tlsFlags } from './pd-ctl';
import { hostPort, shellWord } from './shell';

/** Returns a command of `cdc cli` under TiUP. `server` is the id of a TiCDC node. */
function changefeedCommand(access: ClusterAccess, server: string, verb: string): string {
  const url = shellWord(`${access.hasTls ? 'https' : 'http'}://${hostPort(server)}`);
  const certificateFlags = tlsFlags(access).replace('--cacert', '--ca');
  return `tiup cdc:\${VERSION} cli changefeed ${verb} --server ${url}${certificateFlags}`;
}

/**
 * Returns an action that pauses or resumes the changefeeds in the shell variable `CHANGEFEEDS`. The user names them, so
 * that a changefeed that was paused on purpose stays paused.
 */
export function switchChangefeeds(server: string, verb: 'pause' | 'resume'): Action {
  return {
    commands: (access) => [
      `for id in \${CHANGEFEEDS}; do ${changefeedCommand(access, server, verb)} --changefeed-id "$id" </dev/null; done`,
      changefeedCommand(access, server, 'list'),
    ],
    apply: (state) => ({ state }),
    undo: () => [switchChangefeeds(server, verb === 'pause' ? 'resume' : 'pause')],
  };
}
