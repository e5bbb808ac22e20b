/** The codes that the file readers report, with their titles. Rules declare their own codes. */
import type { Described } from '../../base/findings/described';
import { manifestCodes } from './operator/codes';
import { ruleDescribed } from './pd/rules/codes';
import { planDescribed } from './plan/codes';
import { scenarioDescribed } from './scenario/codes';
import { settingsDescribed } from './settings/codes';
import { policyDescribed } from './sql/codes';
import { topologyCodes } from './tiup/shape/codes';

export const readerCodes: readonly Described[] = [
  ...topologyCodes,
  ...manifestCodes,
  ...planDescribed,
  ...scenarioDescribed,
  ...settingsDescribed,
  ...ruleDescribed,
  ...policyDescribed,
];
