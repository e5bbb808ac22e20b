import { roleName } from '../../base/facts/roles';
import { tr } from '../../base/messages/message';
import { printBytes } from '../../base/units/print';
import { memoryRoles } from '../../input/formats/plan/plan';
import { observedMemory } from '../../model/budgets/memory/observed';
import { describeCluster } from '../../model/description/describe';
import type { Rule } from '../rule';

const messages = {
  impossible: tr(
    'No {name} can use {observed}, because none has more than {seen}. Give the memory of one process, not the sum, or correct `hardware`.',
  ),
  above: tr('{sentence}<cli> `regionwise size` says what helps.</cli>'),
};

export const observedMemoryRule: Rule = {
  code: 'resources/observed-memory',
  severity: 'warning',
  title: tr('The measured memory is more than expected'),
  check: function* (cluster, { plan }) {
    if (cluster.fragment || !memoryRoles.some((role) => plan?.observed[`${role}Memory`])) return;
    for (const observation of observedMemory(describeCluster(cluster, plan))) {
      const {
        at,
        role,
        observedBytes,
        availableBytes = observedBytes,
        standing: comparedToExpected,
        isRisk,
        sentence,
      } = observation;
      if (at === undefined) continue;
      if (observedBytes > availableBytes) {
        const [observed, available] = [
          printBytes(observedBytes, 'binary'),
          printBytes(availableBytes, 'binary'),
        ];
        yield {
          at,
          template: messages.impossible,
          args: { name: roleName(role), observed, seen: available },
        };
      } else if (comparedToExpected === 'above')
        yield {
          at,
          // Warn only if the process could run out of memory.
          severity: isRisk ? 'warning' : 'information',
          template: messages.above,
          args: { sentence },
        };
    }
  },
};
