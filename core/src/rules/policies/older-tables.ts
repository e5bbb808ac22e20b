/** Reports a database's policy that does not reach the tables which were created before it. */

import { unhashed } from '../../base/findings/fingerprint';
import { tr } from '../../base/messages/message';
import { abbreviatedList } from '../../base/messages/name-lists';
import { databasePoliciesOf, ownPolicyTest } from '../../model/description/placement/database-policies';
import type { Rule } from '../rule';

const messages = {
  named: tr(
    'The policy of {database} is only the default for new tables, so {policy} does not apply to {tables}. Run `ALTER TABLE {first} PLACEMENT POLICY = {policy}` for each table that should have it.',
  ),
  unnamed: tr(
    'The policy of {database} is only the default for new tables. Its existing tables keep their placement until you run `ALTER TABLE … PLACEMENT POLICY = {policy}`.',
  ),
};

export const olderTables: Rule = {
  code: 'policies/older-tables',
  severity: 'information',
  title: tr('A database’s policy does not apply to its older tables'),
  check: function* (cluster, { plan }) {
    const hasOwnPolicy = ownPolicyTest(cluster);
    for (const { name, policy, isNew, tables } of databasePoliciesOf(cluster, plan)) {
      const older = tables.flatMap((table) =>
        table.hasPolicy || hasOwnPolicy(table.name) ? [] : table.name,
      );
      const [first] = older;
      const args = { database: name, policy: policy.text };
      if (first !== undefined)
        yield {
          at: policy.at,
          template: messages.named,
          args: { ...args, first, tables: unhashed(abbreviatedList(older)) },
        };
      else if (!isNew && tables.length === 0) yield { at: policy.at, template: messages.unnamed, args };
    }
  },
};
