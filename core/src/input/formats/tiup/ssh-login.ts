/** Reads how TiUP logs in to a new machine. Source: the flags of `tiup cluster deploy` and `scale-out`. */

import { present } from '../../../base/collections/present';
import type { MapNode } from '../../../base/text/tree/node';
import { mapAt, textAt } from '../../../base/text/tree/walk';
import type { SshLogin } from '../../cluster/cluster';

/** Matches a comment with a command that logs in to new machines, such as the one that `new` writes. */
const commandComment = /^[ \t]*#.*\btiup cluster (?:deploy|scale-out|check) .*/gm;

/** The patterns take only words that need no quotes, so that `~` keeps its meaning in a printed command. */
const userFlag = /\s(?:-u|--user)[ =]+(["']?)(\w[\w.@-]*)\1(?=[\s`]|$)/;
const identityFlag = /\s(?:-i|--identity_file)[ =]+(["']?)([\w~./][\w./@+-]*)\1(?=[\s`]|$)/;
const passwordFlag = /\s(?:-p|--password)(?=[\s`]|$)/;

/**
 * Returns the login that a topology tells, or undefined. TiUP does not store the login of the deployment, so only a
 * comment can give it. `global.user` runs the servers and may not exist on a new machine, except with
 * `systemd_mode: user`, in which TiUP has no sudo and must log in as that user.
 */
export function readSshLogin(text: string, topology: MapNode | undefined): SshLogin | undefined {
  const global = mapAt(topology, 'global');
  const ownUser = textAt(global, 'systemd_mode') === 'user' ? (textAt(global, 'user') ?? 'tidb') : undefined;
  const commands = (text.includes('tiup cluster') && text.match(commandComment)) || [];
  const flagValue = (flag: RegExp) => commands.map((command) => flag.exec(command)?.[2]).find(Boolean);
  const login = present<SshLogin>({
    user: ownUser ?? flagValue(userFlag),
    identityFile: flagValue(identityFlag),
    hasPassword: commands.some((command) => passwordFlag.test(command)) || undefined,
  });
  return Object.keys(login).length === 0 ? undefined : login;
}
