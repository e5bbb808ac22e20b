import { parseVersion } from '../../base/facts/versions';
import { tr } from '../../base/messages/message';
import { entries } from '../../base/text/tree/walk';
import type { Rule } from '../rule';
import { topologySectionOf, writtenScalarAt } from './instances';

/** The version names that TiUP accepts besides version numbers. */
const versionAliases = new Set(['latest', 'nightly']);

export const unknownVersion: Rule = {
  code: 'tiup/unknown-version',
  severity: 'error',
  title: tr('A version that no component has'),
  onFragments: true,
  check: function* (cluster, context) {
    const componentVersions = topologySectionOf(cluster, context, 'component_versions');
    for (const { key } of componentVersions === undefined ? [] : entries(componentVersions)) {
      const at = writtenScalarAt(componentVersions, key.text);
      if (at === undefined || versionAliases.has(at.text) || parseVersion(at.text) !== undefined) continue;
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
