import { majority, spareMembers } from '../../base/facts/majority';
import { unhashed } from '../../base/findings/fingerprint';
import { localized, tr } from '../../base/messages/message';
import { spansKubernetesClusters } from '../../input/cluster/across-kubernetes';
import { describeCluster } from '../../model/description/describe';
import { related } from '../messages';
import type { Rule } from '../rule';
import { countPlace } from '../settings';

export const evenMembers: Rule = {
  code: 'pd/even-members',
  severity: 'warning',
  title: tr('An even number of PD members'),
  needs: ['pd'],
  check: function* (cluster, context) {
    const members = context.ofRole('pd');
    const count = members.length;
    const last = members.at(-1);
    // Skip a cluster that spans several Kubernetes clusters, because it has members that this file does not show.
    if (last === undefined || count % 2 === 1 || spansKubernetesClusters(cluster)) return;
    const needed = describeCluster(cluster, context.plan).demand.sheet.value('pd_count')?.mid ?? count;
    yield {
      at: countPlace(cluster, 'pd'),
      template: count === 2 ? messages.two : messages.even,
      args: {
        count,
        quorum: majority(count),
        losses: spareMembers(count),
        fewer: count - 1,
        more: count + 1,
        needed: unhashed(localized(() => `${needed === count ? count - 1 : needed}`)),
      },
      related: last.host === undefined ? [] : [related(last.head, messages.last, { count })],
      topic: 'pd/even-members',
    };
  },
};

const messages = {
  two: tr('Two PD members survive no failure: both are needed for a majority. Use 3.'),
  even: tr(
    '{count} PD members need {quorum} for a majority and survive the loss of {losses}, no more than {fewer} would. Use {needed}.',
  ),
  last: tr('The last of {count}.'),
};
