import { tr } from '../../base/messages/message';
import { type ConfigEntry, configEntries } from '../../input/formats/keys';
import { related } from '../messages';
import type { Rule } from '../rule';
import { eachConfigMap } from './setting-checks';
import { keepFixes } from './value-fixes';

export const bothSpellings: Rule = {
  code: 'config/both-spellings',
  severity: 'warning',
  onFragments: true,
  title: tr('One configuration key set twice, dotted and nested'),
  check: eachConfigMap(function* (config) {
    const firstEntryByKey = new Map<string, ConfigEntry>();
    for (const entry of configEntries(config.map)) {
      if (entry.value?.kind === 'map') continue;
      const earlier = firstEntryByKey.get(entry.key);
      if (earlier === undefined) firstEntryByKey.set(entry.key, entry);
      // The parser already reports a key that is spelled the same way twice in one map.
      else if (earlier.pair.key.text !== entry.pair.key.text || earlier.map !== entry.map) {
        yield {
          at: entry.pair.key,
          template: tr('{key} is set twice, in two spellings: only one of the values reaches the server.'),
          args: { key: entry.key },
          fixes: [...keepFixes(earlier, entry, config), ...keepFixes(entry, earlier, config)],
          related: [related(earlier.pair.key, tr('Set here too.'))],
        };
      }
    }
  }),
};
