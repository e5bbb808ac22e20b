import { tr } from '../../base/messages/message';
import { related, safeFix } from '../messages';
import type { Rule } from '../rule';
import { sectionKey } from '../settings';

export const offWithTiFlash: Rule = {
  code: 'placement-rules/off-with-tiflash',
  severity: 'warning',
  title: tr('Placement rules switched off with TiFlash'),
  needs: ['pd', 'tiflash'],
  check: function* (cluster, context) {
    const { enablePlacementRules } = cluster.replication;
    if (enablePlacementRules.value || enablePlacementRules.at === undefined) return;
    if (context.ofRole('tiflash').length === 0) return;
    // The origin `state` means that the value comes from a dump of the running PD, so there is no file to fix.
    if (enablePlacementRules.origin === 'state') {
      yield {
        at: enablePlacementRules.at,
        template: messages.running,
        topic: 'placement-rules/off-with-tiflash',
      };
      return;
    }
    yield {
      at: enablePlacementRules.at,
      template: tr(
        'enable-placement-rules is false, but TiFlash needs placement rules: they are switched on at run time despite this file. Remove the setting.',
      ),
      related: [related(sectionKey(cluster, 'tiflash'), tr('TiFlash.'))],
      fixes: safeFix(tr('Set it to true'), {}, [{ at: enablePlacementRules.at, newText: 'true' }]),
      topic: 'placement-rules/off-with-tiflash',
    };
  },
};

const messages = {
  running: tr(
    'PD has placement rules switched off: TiFlash gets no replica. Switch them on with `pd-ctl config placement-rules enable`.',
  ),
} as const;
