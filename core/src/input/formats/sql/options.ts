/** Lists the options of an SQL placement policy. Source: pingcap/tidb, pkg/parser/parser.y, PlacementOption. */

/** The type of each option's value: a text in quotes, or a number. */
export const policyOptions = {
  PRIMARY_REGION: 'text',
  REGIONS: 'text',
  SCHEDULE: 'text',
  FOLLOWERS: 'count',
  LEARNERS: 'count',
  CONSTRAINTS: 'text',
  LEADER_CONSTRAINTS: 'text',
  FOLLOWER_CONSTRAINTS: 'text',
  LEARNER_CONSTRAINTS: 'text',
  SURVIVAL_PREFERENCES: 'text',
} as const;

export type OptionName = keyof typeof policyOptions;

export const optionNames = Object.keys(policyOptions) as readonly OptionName[];

/** The options that place replicas by geographic region. They cannot be combined with `constraintOptions`. */
export const regionOptions: readonly OptionName[] = ['PRIMARY_REGION', 'REGIONS', 'SCHEDULE'];

/** The options with which TiDB places replicas by label constraints. TiDB counts LEARNERS among them. */
export const constraintOptions: readonly OptionName[] = [
  'CONSTRAINTS',
  'LEADER_CONSTRAINTS',
  'FOLLOWER_CONSTRAINTS',
  'LEARNER_CONSTRAINTS',
  'LEARNERS',
];

/** The values of the option SCHEDULE. */
export const schedules = ['EVEN', 'MAJORITY_IN_PRIMARY'] as const;

/** The largest value of FOLLOWERS that TiDB accepts. */
export const maxPolicyFollowers = 8;
export const defaultPolicyFollowers = 2;
