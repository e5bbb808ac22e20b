import { tr } from '../../base/messages/message';
import { asScalar } from '../../base/text/tree/walk';
import { describeCluster } from '../../model/description/describe';
import { choiceFix } from '../messages';
import type { Rule } from '../rule';
import { findSetting, sectionKey } from '../settings';

/** The settings that stop PD's checkers, with their defaults. Source: tikv/pd pkg/schedule/config. */
const switches = [
  { key: 'schedule.halt-scheduling', field: 'haltScheduling', off: true, usual: 'false' },
  { key: 'schedule.replica-schedule-limit', field: 'replicaScheduleLimit', off: 0, usual: '64' },
] as const;

export const repairOff: Rule = {
  code: 'pd/repair-off',
  severity: 'warning',
  title: tr('PD never rebuilds a lost copy'),
  check: function* (cluster, context) {
    for (const { key, field, off, usual } of switches) {
      const stated = asScalar(findSetting(cluster, context, 'pd', key)[0]?.value);
      if (stated === undefined && cluster.running === undefined) continue;
      // Use the effective value, because a dump of PD's settings overrides the file.
      if (describeCluster(cluster, context.plan).view.config.schedule[field] !== off) continue;
      const isStated = stated !== undefined && stated.text.trim() !== usual;
      yield {
        at: stated ?? sectionKey(cluster, 'pd'),
        template: tr(
          '{key} is {off}, so PD never rebuilds the copies of a lost store. Set it back to {usual}.',
        ),
        args: { key, off: String(off), usual },
        fixes: isStated
          ? choiceFix(tr('Set it to {usual}'), { usual }, [{ at: stated, newText: usual }])
          : [],
      };
    }
  },
};
