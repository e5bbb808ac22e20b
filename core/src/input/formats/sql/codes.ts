/** What the reader of SQL policies reports, described for the pages. */

import type { Described } from '../../../base/findings/described';
import { tr } from '../../../base/messages/message';

const documentation = 'https://docs.pingcap.com/tidb/stable/placement-rules-in-sql';
const bundle = 'pingcap/tidb: pkg/ddl/placement/bundle.go';
const rule = 'pingcap/tidb: pkg/ddl/placement/rule.go';
const constraint = 'pingcap/tidb: pkg/ddl/placement/constraint.go';
const grammar = 'pingcap/tidb: pkg/parser/parser.y';

const refused = tr(
  'TiDB refuses the statement: the policy is not made or changed, and tables that name it cannot be created.',
);

const path = 'policies.sql';

const create = (options: string, name = 'app'): string => `CREATE PLACEMENT POLICY ${name} ${options};\n`;

export const policyDescribed: readonly Described[] = [
  {
    code: 'policies/bad-statement',
    severity: 'error',
    title: tr('A statement without a name or options'),
    why: refused,
    sources: [grammar],
    example: { bad: 'CREATE PLACEMENT POLICY app;\n', good: create('FOLLOWERS=2'), path },
  },
  {
    code: 'policies/full-width',
    severity: 'error',
    title: tr('Characters that only look like signs of SQL'),
    why: tr(
      'For TiDB a full-width sign or a no-break space is a letter of the word before it. Regionwise reads the statement as it was meant, and checks the rest.',
    ),
    sources: ['pingcap/tidb: pkg/parser/misc.go, isIdentChar'],
    example: { bad: create('FOLLOWERS＝2'), good: create('FOLLOWERS=2'), path },
  },
  {
    code: 'policies/reserved-name',
    severity: 'error',
    title: tr('A policy called “default”'),
    why: refused,
    sources: ['pingcap/tidb: pkg/ddl/executor.go, CreatePlacementPolicyWithInfo'],
    example: { bad: create('FOLLOWERS=2', '`default`'), good: create('FOLLOWERS=2'), path },
  },
  {
    code: 'policies/unknown-option',
    severity: 'error',
    title: tr('An option that policies do not have'),
    why: refused,
    sources: [grammar, documentation],
    example: {
      bad: create('SURVIVAL_PREFERENCE="[zone, host]"'),
      good: create('SURVIVAL_PREFERENCES="[zone, host]"'),
      path,
    },
  },
  {
    code: 'policies/option-twice',
    severity: 'warning',
    title: tr('An option that occurs twice'),
    why: tr('TiDB silently uses the last one.'),
    sources: ['pingcap/tidb: pkg/ddl/executor.go, SetDirectPlacementOpt'],
    example: { bad: create('FOLLOWERS=2 FOLLOWERS=4'), good: create('FOLLOWERS=4'), path },
  },
  {
    code: 'policies/bad-value',
    severity: 'error',
    title: tr('A value of another type'),
    why: refused,
    sources: [grammar],
    example: { bad: create('FOLLOWERS="2"'), good: create('FOLLOWERS=2'), path },
  },
  {
    code: 'policies/bad-count',
    severity: 'error',
    title: tr('A number of replicas that does not fit'),
    why: refused,
    sources: [bundle, rule],
    example: {
      bad: create('FOLLOWERS=4 FOLLOWER_CONSTRAINTS="{+zone=z2: 1, +zone=z3: 1}"'),
      good: create('FOLLOWERS=2 FOLLOWER_CONSTRAINTS="{+zone=z2: 1, +zone=z3: 1}"'),
      path,
    },
  },
  {
    code: 'policies/mixed-options',
    severity: 'error',
    title: tr('Regions and constraints in one policy'),
    why: refused,
    sources: [bundle, documentation],
    example: {
      bad: create('PRIMARY_REGION="r1" REGIONS="r1,r2" CONSTRAINTS="[+disk=ssd]"'),
      good: create('LEADER_CONSTRAINTS="[+region=r1]" CONSTRAINTS="[+disk=ssd]"'),
      path,
    },
  },
  {
    code: 'policies/primary-not-in-regions',
    severity: 'error',
    title: tr('A primary region outside of the regions'),
    why: refused,
    sources: [bundle],
    example: {
      bad: create('PRIMARY_REGION="us-east-1" REGIONS="us-east1,us-west-1,us-west-2"'),
      good: create('PRIMARY_REGION="us-east-1" REGIONS="us-east-1,us-west-1,us-west-2"'),
      path,
    },
  },
  {
    code: 'policies/bad-schedule',
    severity: 'error',
    title: tr('A schedule that TiDB does not know'),
    why: refused,
    sources: [bundle],
    example: {
      bad: create('PRIMARY_REGION="r1" REGIONS="r1,r2,r3" SCHEDULE="EVENLY"'),
      good: create('PRIMARY_REGION="r1" REGIONS="r1,r2,r3" SCHEDULE="EVEN"'),
      path,
    },
  },
  {
    code: 'policies/majority-in-primary',
    severity: 'information',
    title: tr('A primary region that holds the majority'),
    why: tr(
      'Raft needs a majority. Where it is all in one region, no failover follows the loss of that region; the same holds of two regions with EVEN. Three regions or more with EVEN survive the loss of any one.',
    ),
    sources: [documentation, bundle],
    example: {
      bad: create('PRIMARY_REGION="r1" REGIONS="r1,r2,r3" FOLLOWERS=4 SCHEDULE="MAJORITY_IN_PRIMARY"'),
      good: create('PRIMARY_REGION="r1" REGIONS="r1,r2,r3" FOLLOWERS=4 SCHEDULE="EVEN"'),
      path,
    },
  },
  {
    code: 'policies/useless-schedule',
    severity: 'warning',
    title: tr('A schedule without regions'),
    why: tr('Without PRIMARY_REGION and REGIONS TiDB places voters anywhere and ignores the schedule.'),
    sources: [bundle],
    example: {
      bad: create('FOLLOWERS=2 SCHEDULE="EVEN"'),
      good: create('FOLLOWERS=2'),
      path,
    },
  },
  {
    code: 'policies/bad-constraint',
    severity: 'error',
    title: tr('Constraints that TiDB cannot read'),
    why: tr(
      'Constraints are YAML in a string: a list, or a dictionary with a number of replicas for each. TiDB refuses anything else.',
    ),
    sources: [constraint, rule, documentation],
    example: {
      bad: create('FOLLOWER_CONSTRAINTS="{+zone=z2:1}"'),
      good: create('FOLLOWER_CONSTRAINTS="{+zone=z2: 1}"'),
      path,
    },
  },
  {
    code: 'policies/conflict',
    severity: 'error',
    title: tr('Constraints that contradict each other'),
    why: refused,
    sources: [constraint],
    example: {
      bad: create('CONSTRAINTS="[+zone=z1, +zone=z2]"'),
      good: create('CONSTRAINTS="[-zone=z1, -zone=z2]"'),
      path,
    },
  },
  {
    code: 'policies/no-leader',
    severity: 'error',
    title: tr('A policy without a replica that may lead'),
    why: tr('PD refuses rules without a leader or voter, so the policy cannot be attached to anything.'),
    sources: [bundle, 'tikv/pd: pkg/schedule/placement/rule_list.go, checkApplyRules'],
    example: {
      bad: create(`CONSTRAINTS='{"+zone=z1,#evict-leader": 3}'`),
      good: create(`CONSTRAINTS='{"+zone=z1,#evict-leader": 1, "+zone=z2": 2}'`),
      path,
    },
  },
  {
    code: 'policies/duplicate',
    severity: 'error',
    title: tr('A policy that is created twice'),
    why: refused,
    sources: ['pingcap/tidb: pkg/ddl/placement_policy.go, onCreatePlacementPolicy'],
    example: {
      bad: create('FOLLOWERS=2') + create('FOLLOWERS=4'),
      good: create('FOLLOWERS=2') + create('FOLLOWERS=4', 'other'),
      path,
    },
  },
  {
    code: 'policies/alter-replaces',
    severity: 'warning',
    title: tr('ALTER that drops options'),
    why: tr(
      'ALTER PLACEMENT POLICY does not add to the policy, it replaces it: PD forgets the old placement and begins to move replicas.',
    ),
    sources: ['https://docs.pingcap.com/tidb/stable/sql-statement-alter-placement-policy'],
    example: {
      bad: `${create('CONSTRAINTS="[+disk=ssd]"')}ALTER PLACEMENT POLICY app FOLLOWERS=4;\n`,
      good: `${create('CONSTRAINTS="[+disk=ssd]"')}ALTER PLACEMENT POLICY app CONSTRAINTS="[+disk=ssd]" FOLLOWERS=4;\n`,
      path,
    },
  },
  {
    code: 'policies/unknown-policy',
    severity: 'warning',
    title: tr('A policy that is probably misspelt'),
    why: tr(
      'TiDB refuses a table with a policy that it does not know. The policy may be in the cluster already; here its name is one letter away from one of the file.',
    ),
    sources: ['pingcap/tidb: pkg/ddl/placement_policy.go, checkAndNormalizePlacementPolicy'],
    example: {
      bad: `${create('FOLLOWERS=4', 'archive')}ALTER TABLE t PLACEMENT POLICY=archiv;\n`,
      good: `${create('FOLLOWERS=4', 'archive')}ALTER TABLE t PLACEMENT POLICY=archive;\n`,
      path,
    },
  },
];
