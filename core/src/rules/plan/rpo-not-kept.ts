import { unstatedSurvival } from '../../input/cluster/survive-objective';
import { describeCluster } from '../../model/description/describe';
import { drAutoSyncOf } from '../dr-auto-sync/mode';
import { quorumOf } from '../majority';
import type { Rule } from '../rule';
import { twoZones } from './example';
import { levelNamed, votersBy } from './voters';

export const rpoNotKept: Rule = {
  code: 'plan/rpo-not-kept',
  severity: 'warning',
  title: { en: 'Writes can be lost, and the plan allows none', 'zh-cn': '可能丢失写入，而规划不允许' },
  why: {
    en: 'A write is confirmed when a majority of the voters has it. If one place has that majority and is lost, the copies elsewhere may \
lack the latest writes; learners never count. Spread the voters over three places, or use DR auto-sync.',
    'zh-cn':
      '多数 voter 写入后即返回成功。若某一处持有多数 voter 并且丢失，其他位置的副本可能缺少最近的写入；learner 不计入多数。请将 voter 分布到三处，或使用 DR \
Auto-Sync。',
  },
  sources: [
    'https://docs.pingcap.com/tidb/stable/multi-data-centers-in-one-city-deployment',
    'https://docs.pingcap.com/tidb/stable/configure-placement-rules',
  ],
  example: {
    path: 'topology.plan.yaml',
    bad: 'objectives: { survive: zone, rpo: 0 }\n',
    good: 'objectives: { survive: host, rpo: 0 }\n',
    beside: { 'topology.yaml': twoZones },
  },
  check: function* (cluster, context) {
    const { rpo, survive } = context.plan?.objectives ?? {};
    if (context.plan === undefined || rpo?.at === undefined || rpo.value.mid > 0) return;
    if (drAutoSyncOf(cluster, context) !== undefined) return;
    const { value: wanted, unit } = survive ?? unstatedSurvival.machines;
    const described = describeCluster(cluster, context.plan);
    const level = levelNamed(described.levels, wanted);
    const byMachine = unit === 'machine';
    if (level === undefined && !byMachine) return;
    const worst = votersBy(described, byMachine ? undefined : level).find(
      ({ all, inOne }) => inOne > all - quorumOf(all),
    );
    if (worst === undefined) return;
    yield {
      at: rpo.at,
      template: {
        en: 'An RPO of 0 cannot be kept: one {level} can hold {held} of the {all} voters of a Region, and if it is lost, the latest \
writes may be lost too.',
        'zh-cn':
          '无法保证 RPO 为 0：同一个 {level} 可能持有 Region 的 {all} 个 voter 中的 {held} 个，丢失时最近的写入也可能丢失。',
      },
      args: { level: wanted, held: worst.inOne, all: worst.all },
    };
  },
};
