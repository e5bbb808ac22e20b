/** Reports that the stores of a dump hold fewer replicas than their Regions need. */

import { shortfallSentence } from '../../answers/conditions/missing-replicas';
import { unhashed } from '../../base/findings/fingerprint';
import { tr, verbatim } from '../../base/messages/message';
import { mayHaveShortfall } from '../../model/description/counted-copies';
import { describeCluster } from '../../model/description/describe';
import type { Rule } from '../rule';
import { sectionKey } from '../settings';

export const missingReplicas: Rule = {
  code: 'state/missing-replicas',
  severity: 'warning',
  title: tr('Replicas are missing now'),
  check: function* (cluster, { plan }) {
    const shortfall = mayHaveShortfall(cluster) ? describeCluster(cluster, plan).shortfall : undefined;
    if (shortfall === undefined) return;
    yield {
      at: sectionKey(cluster, 'tikv'),
      template: verbatim('{sentence}'),
      args: { sentence: unhashed(shortfallSentence(shortfall)) },
    };
  },
};
