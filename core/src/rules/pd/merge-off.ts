import { tr } from '../../base/messages/message';
import { booleanOf } from '../../base/text/tree/scalar';
import { asScalar } from '../../base/text/tree/walk';
import { choiceFix, valueFix } from '../messages';
import type { Rule } from '../rule';
import { findSetting } from '../settings';

/** The settings that stop merging when set to 0, with their defaults. Source: tikv/pd pkg/schedule/config. */
const mergeSettings = [
  { key: 'schedule.merge-schedule-limit', defaultValue: 8 },
  { key: 'schedule.max-merge-region-size', defaultValue: 54 },
] as const;

export const mergeOff: Rule = {
  code: 'pd/merge-off',
  severity: 'warning',
  onFragments: true,
  title: tr('Empty Regions are never merged'),
  check: function* (cluster, context) {
    for (const { key, defaultValue } of mergeSettings) {
      for (const { value } of findSetting(cluster, context, 'pd', key)) {
        const scalar = asScalar(value);
        if (scalar?.text.trim() !== '0') continue;
        yield {
          at: scalar,
          template: tr(
            '{key} 0 turns merging off: Regions that DROP and TRUNCATE leave empty stay forever. {usual} is the default.',
          ),
          args: { key, usual: defaultValue },
          fixes: choiceFix(tr('Set it to {usual}'), { usual: defaultValue }, [
            { at: scalar, newText: String(defaultValue) },
          ]),
        };
      }
    }
    for (const { value } of findSetting(cluster, context, 'pd', 'schedule.enable-cross-table-merge')) {
      const scalar = asScalar(value);
      if (scalar === undefined || booleanOf(scalar.text) !== false) continue;
      yield {
        at: scalar,
        severity: 'information',
        template: tr(
          'Regions of different tables are never merged: each table and partition, however empty, keeps a Region. With many of them leave this on, as it is by default.',
        ),
        fixes: valueFix(scalar, 'true'),
      };
    }
  },
};
