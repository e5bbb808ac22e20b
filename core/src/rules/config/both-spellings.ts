import { tr } from '../../base/messages/message';
import { type ConfigEntry, configEntries } from '../../input/formats/keys';
import { related } from '../messages';
import type { Rule } from '../rule';
import { eachMap } from './judge';
import { keepFixes } from './value-fixes';

export const bothSpellings: Rule = {
  code: 'config/both-spellings',
  severity: 'warning',
  onFragments: true,
  title: tr('One configuration key set twice, dotted and nested'),
  check: eachMap(function* (config) {
    const first = new Map<string, ConfigEntry>();
    for (const entry of configEntries(config.map)) {
      if (entry.value?.kind === 'map') continue;
      const before = first.get(entry.key);
      if (before === undefined) first.set(entry.key, entry);
      // The parser already reports a key that is spelled the same way twice in one map.
      else if (before.pair.key.text !== entry.pair.key.text || before.map !== entry.map) {
        yield {
          at: entry.pair.key,
          template: tr('{key} is set twice, in two spellings: only one of the values reaches the server.'),
          args: { key: entry.key },
          fixes: [...keepFixes(before, entry, config), ...keepFixes(entry, before, config)],
          related: [related(before.pair.key, tr('Set here too.'))],
        };
      }
    }
  }),
};
