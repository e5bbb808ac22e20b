import { losesQuorum } from '../../answers/judge/by-counts';
import { tr } from '../../base/messages/message';
import { unstatedSurvival } from '../../input/cluster/survive-objective';
import { describeCluster } from '../../model/description/describe';
import { drAutoSyncOf } from '../dr-auto-sync/mode';
import type { Rule } from '../rule';
import { levelNamed, votersBy } from './voters';

export const rpoNotKept: Rule = {
  code: 'plan/rpo-not-kept',
  severity: 'warning',
  title: tr('Writes can be lost, and the plan allows none'),
  check: function* (cluster, context) {
    const { rpo, survive } = context.plan?.objectives ?? {};
    if (context.plan === undefined || rpo?.at === undefined || rpo.value.mid > 0) return;
    if (drAutoSyncOf(cluster, context) !== undefined) return;
    const { value: wanted, unit } = survive ?? unstatedSurvival.machines;
    const described = describeCluster(cluster, context.plan);
    const level = levelNamed(described.levels, wanted);
    const byMachine = unit === 'machine';
    if (level === undefined && !byMachine) return;
    const worst = votersBy(described, byMachine ? undefined : level).find(({ all, inOne }) =>
      losesQuorum(inOne, all),
    );
    if (worst === undefined) return;
    yield {
      at: rpo.at,
      template: tr(
        'An RPO of 0 cannot be kept: one {level} can hold {held} of the {all} voters of a Region, and if it is lost, the latest writes may be lost too.',
      ),
      args: { level: wanted, held: worst.inOne, all: worst.all },
    };
  },
};
