import { parseVersion } from '../../base/facts/versions';
import { tr } from '../../base/messages/message';
import { entries } from '../../base/text/tree/walk';
import type { Rule } from '../rule';
import { mapOf, writtenIn } from './instances';

/** The version names that TiUP accepts besides version numbers. */
const names = new Set(['latest', 'nightly']);

export const unknownVersion: Rule = {
  code: 'tiup/unknown-version',
  severity: 'error',
  title: tr('A version that no component has'),
  onFragments: true,
  check: function* (cluster, context) {
    const map = mapOf(cluster, context, 'component_versions');
    for (const { key } of map === undefined ? [] : entries(map)) {
      const at = writtenIn(map, key.text);
      if (at === undefined || names.has(at.text) || parseVersion(at.text) !== undefined) continue;
      yield {
        at,
        template: tr(
          '{version} is not a version of {component}: TiUP finds no package of that name. Write one like v8.5.1.',
        ),
        args: { version: at.text, component: key.text },
      };
    }
  },
};
