import { tr } from '../../base/messages/message';
import { asScalar } from '../../base/text/tree/walk';
import { describeCluster } from '../../model/description/describe';
import { choiceFix } from '../messages';
import type { Rule } from '../rule';
import { findSetting, sectionKey } from '../settings';

/**
 * The settings that can stop PD from repairing Regions. `field` is the setting's name in the description, and
 * `offValue` is the value that stops the repair. Source: tikv/pd pkg/schedule/config.
 */
const repairSettings = [
  { key: 'schedule.halt-scheduling', field: 'haltScheduling', offValue: true, defaultText: 'false' },
  { key: 'schedule.replica-schedule-limit', field: 'replicaScheduleLimit', offValue: 0, defaultText: '64' },
] as const;

export const repairOff: Rule = {
  code: 'pd/repair-off',
  severity: 'warning',
  onFragments: true,
  title: tr('PD never rebuilds a lost replica'),
  check: function* (cluster, context) {
    for (const { key, field, offValue, defaultText } of repairSettings) {
      const written = asScalar(findSetting(cluster, context, 'pd', key)[0]?.value);
      if (written === undefined && cluster.running === undefined) continue;
      // Use the effective value, because a dump of PD's settings overrides the file.
      if (describeCluster(cluster, context.plan).view.config.schedule[field] !== offValue) continue;
      const isChangedInFile = written !== undefined && written.text.trim() !== defaultText;
      yield {
        at: written ?? sectionKey(cluster, 'pd'),
        template: tr(
          '{key} is {off}, so PD never rebuilds the replicas of a lost store. Set it back to {usual}.',
        ),
        args: { key, off: String(offValue), usual: defaultText },
        fixes: isChangedInFile
          ? choiceFix(tr('Set it to {usual}'), { usual: defaultText }, [
              { at: written, newText: defaultText },
            ])
          : [],
      };
    }
  },
};
