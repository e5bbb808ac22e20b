import { tr } from '../../base/messages/message';
import type { Instance } from '../../input/cluster/cluster';
import { replaceWord } from '../label-edits';
import type { Level, Locations } from '../locations';
import { related, safeFix } from '../messages';
import type { Rule, Violation } from '../rule';
import { isTiUP } from '../settings';
import { isLabelKey } from './key-pattern';
import { replacementLevel, unusedLevels } from './misspelt';

export const unusedLevel: Rule = {
  code: 'labels/unused-level',
  severity: 'error',
  title: tr('A location label that no store has'),
  check: function* (cluster, context) {
    const { locations, tikv } = context;
    if (!isTiUP(cluster) || tikv.every((store) => store.labels.length === 0)) return;
    const isolation = cluster.replication.isolationLevel.value;
    for (const level of unusedLevels(locations)) {
      // PD rejects the name itself, which `labels/key-pattern` reports.
      if (!isLabelKey(level.name)) continue;
      const found = violation(level, locations, tikv);
      const works = found.fixes?.length === 0 && isolation.toLowerCase() !== level.name.toLowerCase();
      yield works ? { ...found, severity: 'warning' } : found;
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
  key: tr('{store} has {key}.'),
  rename: tr('Replace {level} by {key}'),
};

function violation(level: Level, locations: Locations, tikv: readonly Instance[]): Violation {
  const key = replacementLevel(locations);
  const owner = tikv.find((store) => store.labels.some((label) => label.key === key));
  const label = owner?.labels.find((candidate) => candidate.key === key);
  if (key === undefined || owner === undefined || label === undefined) {
    return { at: level.at, template: messages.unused, args: { level: level.name }, fixes: [] };
  }
  return {
    at: level.at,
    template: messages.renamed,
    args: { level: level.name, key },
    related: [related(label.keyAt, messages.key, { store: owner.id, key })],
    fixes: safeFix(messages.rename, { level: level.name, key }, [replaceWord(level.at, level.name, key)]),
  };
}
