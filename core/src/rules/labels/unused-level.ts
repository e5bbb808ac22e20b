import { tr } from '../../base/messages/message';
import type { Cluster } from '../../input/cluster/cluster';
import { levelNamed } from '../../input/cluster/level-names';
import type { RuleContext } from '../context';
import type { LocationLabel } from '../locations';
import { related, safeFix, triedFix } from '../messages';
import type { Rule, Violation } from '../rule';
import { isTiUP } from '../settings';
import { isLabelKey } from './key-pattern';
import { labelKeysOf, removeLevelFix, renameLevel } from './level-fixes';
import { keyInPlaceOfLevel, unusedLevels } from './misspelt';
import { renameToLevels } from './other-names';
import { labellingOf } from './store-fixes';

export const unusedLevel: Rule = {
  code: 'labels/unused-level',
  severity: 'error',
  title: tr('A location label that no store has'),
  check: function* (cluster, context) {
    const { locations, tikv } = context;
    if (!isTiUP(cluster) || tikv.every((store) => store.labels.length === 0)) return;
    const isolationLevel = cluster.replication.isolationLevel.value;
    for (const level of unusedLevels(locations)) {
      // Skip an invalid name. PD rejects it, and the rule `labels/key-pattern` reports that.
      if (!isLabelKey(level.name)) continue;
      const found = violation(level, cluster, context);
      // PD merely skips an unused level, so lower the severity to a warning, except in two cases:
      // - The stores use another key in its place, which TiUP refuses.
      // - It is the isolation level.
      const isOnlyIgnored =
        found.template === messages.unused && isolationLevel.toLowerCase() !== level.name.toLowerCase();
      yield isOnlyIgnored ? { ...found, severity: 'warning' } : found;
    }
  },
};

const messages = {
  unused: tr(
    'No TiKV has the label {level}: PD skips the level, and isolates nothing by it. Label the stores, or remove it.',
  ),
  renamed: tr(
    'No TiKV has the label {level}; all have {key} instead, which PD ignores and TiUP refuses. Did you mean {key}?',
  ),
  storeHasKey: tr('{store} has {key}.'),
  rename: tr('Replace {level} by {key}'),
};

function violation(level: LocationLabel, cluster: Cluster, context: RuleContext): Violation {
  const { locations, tikv } = context;
  const replacementKey = keyInPlaceOfLevel(locations);
  const owner = tikv.find((store) => store.labels.some((label) => label.key === replacementKey));
  const label = owner?.labels.find((candidate) => candidate.key === replacementKey);
  if (replacementKey === undefined || owner === undefined || label === undefined) {
    const renaming = renameToLevels(locations);
    // If the stores have the level under another name, such as `az` for `dc`, their values need no guess.
    const synonym = levelNamed(
      labelKeysOf(tikv).filter((key) => locations.levels.every(({ name }) => name !== key)),
      level.name,
    );
    const { fixes = [], unknownPlace } = synonym
      ? {
          fixes: triedFix(
            context,
            messages.rename,
            { level: level.name, key: synonym },
            renameLevel(cluster, level, synonym),
          ),
        }
      : labellingOf(cluster, context, [level.name]);
    return {
      at: level.at,
      template: messages.unused,
      args: { level: level.name },
      fixes: renaming.length > 0 ? renaming : [...fixes, ...removeLevelFix(cluster, context, level.name)],
      unknownPlace,
    };
  }
  return {
    at: level.at,
    template: messages.renamed,
    args: { level: level.name, key: replacementKey },
    related: [related(label.keyAt, messages.storeHasKey, { store: owner.id, key: replacementKey })],
    fixes: safeFix(
      messages.rename,
      { level: level.name, key: replacementKey },
      renameLevel(cluster, level, replacementKey),
    ),
  };
}
