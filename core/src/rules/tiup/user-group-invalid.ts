import { tr } from '../../base/messages/message';
import { find, mapAt } from '../../base/text/tree/walk';
import { textOf } from '../../input/formats/tiup/effective';
import type { Rule } from '../rule';
import { onTopology } from './instances';

const patterns = {
  user: /^[a-z_](?:[a-z0-9_-]{0,31}|[a-z0-9_-]{0,30}\$)$/,
  group: /^[a-z_][a-z0-9_-]{0,15}$/,
} as const;

const messages = {
  user: tr(
    '“{name}” is not a user name that TiUP accepts: up to 32 lowercase letters, digits, “_” and “-”, with a letter or “_” first. Choose another one.',
  ),
  group: tr(
    '“{name}” is not a group name that TiUP accepts: up to 16 lowercase letters, digits, “_” and “-”, with a letter or “_” first. Choose another one.',
  ),
} as const;

/** Reports a user or group name that Linux would not create. */
export const userGroupInvalid: Rule = {
  code: 'tiup/user-group-invalid',
  severity: 'error',
  title: tr('A user or group name that TiUP refuses'),
  onFragments: true,
  check: onTopology(function* (topology) {
    for (const field of ['user', 'group'] as const) {
      const name = textOf(topology.global, field);
      if (name === '' || patterns[field].test(name)) continue;
      const at = find(mapAt(topology.root, 'global'), field)?.value ?? topology.place;
      yield { at, template: messages[field], args: { name } };
    }
  }),
};
