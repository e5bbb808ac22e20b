import { concat } from '../../base/collections/concat';
import { rememberedEach } from '../../base/collections/remembered';
import { tr } from '../../base/messages/message';
import { type EffectiveInstance, placeOf, textOf } from '../../input/formats/tiup/effective';
import type { Rule, Violation } from '../rule';
import { onTopology } from './instances';

const template = tr(
  '“{field}” is “{path}”, which is not an absolute path, so TiUP refuses the file. Write the whole path on the machine that runs TiUP, beginning with “/”.',
);

/** The fields that name a path on the control machine, on which TiUP runs. */
const localPathFields = ['rule_dir', 'dashboard_dir', 'config_file'];

/** Maps a list of instances, with a cache: `mapCached(instances, extraCacheKey, mapper)`. */
const mapCached = rememberedEach<EffectiveInstance, readonly Violation[]>();

export const relativePath: Rule = {
  code: 'tiup/relative-path',
  severity: 'error',
  title: tr('A relative path to a file of the control machine'),
  onFragments: true,
  check: onTopology(({ instances }) => concat(mapCached(instances, '', relativePathsOf))),
};

function relativePathsOf(instance: EffectiveInstance): Violation[] {
  return localPathFields.flatMap((field) => {
    const path = textOf(instance.values, field);
    if (path === '' || path.startsWith('/')) return [];
    return { at: placeOf(instance, field), template, args: { field, path } };
  });
}
