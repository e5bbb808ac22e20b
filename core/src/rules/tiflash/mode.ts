import { nearest } from '../../base/findings/nearest';
import { tr } from '../../base/messages/message';
import { replaceWord } from '../label-edits';
import { safeFix } from '../messages';
import type { Rule } from '../rule';
import { scalarSetting } from '../settings';
import { modes } from './disaggregation';

export const mode: Rule = {
  code: 'tiflash/mode',
  severity: 'error',
  onFragments: true,
  title: tr('An unknown TiFlash mode'),
  check: function* (cluster, context) {
    const seen = new Set<unknown>();
    for (const instance of context.ofRole('tiflash')) {
      const scalar = scalarSetting(cluster, instance, 'flash.disaggregated_mode');
      if (scalar === undefined || scalar.text === '' || scalar.template || seen.has(scalar)) continue;
      seen.add(scalar);
      if (modes.has(scalar.text)) continue;
      const meant = nearest(scalar.text, ['tiflash_write', 'tiflash_compute']);
      const args = { mode: scalar.text, meant: meant ?? '' };
      yield {
        at: scalar,
        template: meant === undefined ? messages.unknown : messages.misspelt,
        args,
        fixes:
          meant === undefined
            ? []
            : safeFix(messages.rename, args, [replaceWord(scalar, scalar.text, meant)]),
      };
    }
  },
};

const messages = {
  unknown: tr('{mode} is not a TiFlash mode: the node does not start. Use tiflash_write or tiflash_compute.'),
  misspelt: tr('{mode} is not a TiFlash mode: the node does not start. Did you mean {meant}?'),
  rename: tr('Change it to {meant}'),
};
