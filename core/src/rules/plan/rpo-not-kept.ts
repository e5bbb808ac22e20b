import { losesQuorum } from '../../answers/judge/by-counts';
import { tr } from '../../base/messages/message';
import { levelNamed } from '../../input/cluster/level-names';
import { unstatedSurvival } from '../../input/cluster/survive-objective';
import { describeCluster } from '../../model/description/describe';
import { drAutoSyncOf } from '../dr-auto-sync/mode';
import type { Rule } from '../rule';
import { votersBy } from './voters';

export const rpoNotKept: Rule = {
  code: 'plan/rpo-not-kept',
  severity: 'warning',
  title: tr('Writes can be lost, although the objective is an RPO of 0'),
  check: function* (cluster, context) {
    const { rpo, survive } = context.plan?.objectives ?? {};
    if (context.plan === undefined || rpo?.at === undefined || rpo.value.mid > 0) return;
    // DR auto-sync commits by its own rules, so the distribution of the voters does not decide the RPO.
    if (drAutoSyncOf(cluster, context) !== undefined) return;
    const { value: levelName, unit } = survive ?? unstatedSurvival.machines;
    const described = describeCluster(cluster, context.plan);
    const level = levelNamed(described.levels, levelName);
    const isMachineLevel = unit === 'machine';
    if (level === undefined && !isMachineLevel) return;
    // Find a data class whose Regions can lose their quorum when one domain fails. `all` is a Region's number of
    // voters.
    const exposedVoters = votersBy(described, isMachineLevel ? undefined : level).find(
      ({ all, maxInOneDomain }) => losesQuorum(maxInOneDomain, all),
    );
    if (exposedVoters === undefined) return;
    yield {
      at: rpo.at,
      template: tr(
        'An RPO of 0 cannot be kept: one {level} can hold {held} of the {all} voters of a Region, and if it is lost, the latest writes may be lost too.',
      ),
      args: { level: levelName, held: exposedVoters.maxInOneDomain, all: exposedVoters.all },
    };
  },
};
