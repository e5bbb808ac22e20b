/** Reports directories that begin with `~`, which TiUP does not expand to the home directory. */

import { concat } from '../../base/collections/concat';
import { rememberedEach } from '../../base/collections/remembered';
import { tr } from '../../base/messages/message';
import { replaceScalar } from '../../base/text/edit/edit';
import type { MapNode } from '../../base/text/tree/node';
import type { EffectiveInstance } from '../../input/formats/tiup/effective';
import { choiceFix } from '../messages';
import type { Rule, Violation } from '../rule';
import { instancesOf, topologySectionOf, writtenScalarAt } from './instances';

const dirFields = ['deploy_dir', 'data_dir', 'log_dir'];

/**
 * `mapCached(instances, cacheKey, fn)` is a cached `instances.map(fn)`. `cacheKey` must cover all other inputs of `fn`.
 */
const mapCached = rememberedEach<EffectiveInstance, readonly Violation[]>();

export const tildeDir: Rule = {
  code: 'tiup/tilde-dir',
  severity: 'warning',
  onFragments: true,
  title: tr('A directory that begins with ~'),
  varyingArgs: ['field', 'dir'],
  check: function* (cluster, context) {
    const user = String(context.topology().global.user);
    for (const sectionName of ['global', 'monitored'])
      yield* tildeViolations(topologySectionOf(cluster, context, sectionName), user);
    yield* concat(mapCached(instancesOf(cluster, context), user, ({ node }) => tildeViolations(node, user)));
  },
};

const messages = {
  tilde: tr(
    '{field} {dir} is not the home directory: TiUP creates a directory named ~. Write the whole path.',
  ),
  home: tr('Write {home} for ~'),
};

/** Reports the directories of a map that begin with `~`. TiFlash's `data_dir` may be a comma-separated list. */
function tildeViolations(map: MapNode | undefined, user: string): readonly Violation[] {
  const home = user === 'root' ? '/root' : `/home/${user}`;
  return dirFields.flatMap((field) => {
    const at = writtenScalarAt(map, field);
    if (at === undefined || !/^~(?:\/|$)/.test(at.text)) return [];
    const expanded = at.text.replace(/(?<=^|,\s*)~(?=[/,]|$)/g, () => home);
    const fixes = choiceFix(messages.home, { home }, replaceScalar(at, expanded));
    return { at, template: messages.tilde, args: { field, dir: at.text }, fixes };
  });
}
