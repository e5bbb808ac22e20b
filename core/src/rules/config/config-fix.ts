/** Builds a fix of a server's configuration, so that diagnostics do not pay for the edits of TOML. */

import { lazyFields, withFields } from '../../base/collections/lazy-fields';
import type { Edit, Fix } from '../../base/findings/finding';
import type { ConfigMap } from '../../input/config/maps';
import { tomlSourceScalarOf } from '../../input/formats/operator/config/config';

/**
 * Returns a list with the fix, or an empty list if it has no edits. An edit of a TOML file or block parses TOML to check
 * itself, so it is built when it is first read. If it then turns out to be empty, the fix is not offered.
 */
export function configFix(
  { map }: ConfigMap,
  fix: Pick<Fix, 'title' | 'safe'>,
  makeEdits: () => readonly Edit[],
): Fix[] {
  if (tomlSourceScalarOf(map)?.style === 'literal')
    return [withFields(fix, lazyFields({ edits: makeEdits }))];
  const edits = makeEdits();
  return edits.length === 0 ? [] : [{ ...fix, edits }];
}
