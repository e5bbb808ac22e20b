/** Offers one fix for stores that call several location labels by other names, such as `az` for `dc`. */

import type { Fix } from '../../base/findings/finding';
import { tr } from '../../base/messages/message';
import { renameLabelKey } from '../../edits/label-edits';
import { rankOf } from '../../input/cluster/level-names';
import type { Locations } from '../locations';
import { choiceFix, listed } from '../messages';

const title = tr('Rename the stores’ labels {keys} to {levels}');

/**
 * Returns the fix that gives the stores' keys the names of the levels. A name alone may fit several levels, so the order
 * decides, and every store must list the same keys in the same order.
 */
export function renameToLevels({ levels, stores }: Locations): Fix[] {
  const names = levels.map(({ name }) => name);
  const labelLists = stores.map(({ instance }) => instance.labels);
  const keys = labelLists[0]?.map(({ key }) => key) ?? [];
  const renames = keys
    .map((key, index) => ({ key, level: names[index] ?? '' }))
    .filter(({ key, level }) => key !== level);
  const isOtherName = ({ key, level }: (typeof renames)[number]) =>
    !names.includes(key) &&
    (key.includes(level) || (rankOf(key) !== undefined && rankOf(key) === rankOf(level)));
  // The rules have their own fixes for a single key.
  if (keys.length !== names.length || renames.length < 2 || !renames.every(isOtherName)) return [];
  if (labelLists.some((labels) => labels.map(({ key }) => key).join() !== keys.join())) return [];
  const edits = renames.flatMap(({ key, level }) =>
    labelLists.flat().flatMap((label) => (label.key === key ? renameLabelKey(label, level) : [])),
  );
  const args = {
    keys: listed(renames.map(({ key }) => key)),
    levels: listed(renames.map(({ level }) => level)),
  };
  return choiceFix(title, args, edits);
}
