import { asMap, find } from '../../base/text/tree/walk';
import { textOf } from '../../input/formats/tiup/effective';
import { pdAndTiDB } from '../example';
import type { Rule } from '../rule';
import { onTopology } from './instances';

const patterns = {
  user: /^[a-z_](?:[a-z0-9_-]{0,31}|[a-z0-9_-]{0,30}\$)$/,
  group: /^[a-z_][a-z0-9_-]{0,15}$/,
} as const;

const messages = {
  user: {
    en: '“{name}” is not a user name that TiUP accepts: up to 32 lowercase letters, digits, “_” and “-”, \
with a letter or “_” first. Choose another one.',
    'zh-cn':
      'TiUP 不接受用户名“{name}”：最多 32 个字符，只能用小写字母、数字、“_”和“-”，且以小写字母或“_”开头。请另取名称。',
  },
  group: {
    en: '“{name}” is not a group name that TiUP accepts: up to 16 lowercase letters, digits, “_” and “-”, \
with a letter or “_” first. Choose another one.',
    'zh-cn':
      'TiUP 不接受用户组名“{name}”：最多 16 个字符，只能用小写字母、数字、“_”和“-”，且以小写字母或“_”开头。请另取名称。',
  },
} as const;

const topology = (user: string) => `${pdAndTiDB}global:\n  user: ${user}\n`;

/** A user or group that Linux would not create. */
export const userGroupInvalid: Rule = {
  code: 'tiup/user-group-invalid',
  severity: 'error',
  title: { en: 'A user or group name that TiUP refuses', 'zh-cn': 'TiUP 不接受的用户名或用户组名' },
  why: {
    en: 'TiUP creates the user and the group on every machine. It takes names that begin with a lowercase \
letter or “_” and go on with lowercase letters, digits, “_” and “-”, up to 32 characters for a user and 16 \
for a group.',
    'zh-cn':
      'TiUP 会在每台机器上创建该用户和用户组。名称须以小写字母或“_”开头，其后为小写字母、数字、“_”或“-”；用户名最多 32 个字符，用户组名最多 16 个。',
  },
  sources: ['pingcap/tiup pkg/cluster/spec/validate.go, validateUserGroup'],
  onFragments: true,
  example: { bad: topology('TiDB'), good: topology('tidb') },
  check: onTopology(function* (topology) {
    for (const field of ['user', 'group'] as const) {
      const name = textOf(topology.global, field);
      if (name === '' || patterns[field].test(name)) continue;
      const at = find(asMap(find(topology.root, 'global')?.value), field)?.value ?? topology.place;
      yield { at, template: messages[field], args: { name } };
    }
  }),
};
