/**
 * Holds the messages of the findings about placement policies and TiFlash replicas in SQL files, and builds those
 * findings.
 */

import type { Finding, Fix, Severity } from '../../../base/findings/finding';
import { type Details, newFinding, replacement } from '../../../base/findings/finding';
import { message, type Template, tr } from '../../../base/messages/message';
import type { Place } from '../../../base/text/tree/node';

export const messages = {
  noName: tr('The name of the policy is missing.'),
  template: tr('This statement has a placeholder, so it is not checked, and its policy does not count.'),
  unexpected: tr('TiDB cannot parse “{text}” here, and refuses the statement.'),
  reservedWord: tr('{name} is a reserved word, so TiDB takes it as a name only in backquotes.'),
  wrongCondition: tr('TiDB refuses {condition} after {verb}.'),
  noPolicyWord: tr('The word POLICY is missing after PLACEMENT, so TiDB refuses the statement.'),
  directOption: tr(
    'TiDB takes {option} only in a policy. Create one, and attach it with PLACEMENT POLICY=NAME.',
  ),
  wrongForm: tr(
    'TiDB refuses this statement. Write it as {form}, with one object and one change in each statement.',
  ),
  keyTwice: tr(
    '“{text}” occurs twice, so TiDB refuses the policy. Write it once, with the sum of the replicas.',
  ),
  spacedAttribute: tr('TiDB refuses a space before or after #evict-leader.'),
  blankValue: tr('{option} is empty. Fill it in or remove it, because TiDB does not treat it as missing.'),
  noSemicolon: tr('A semicolon is missing here, so TiDB refuses this statement and the next one.'),
  setBefore: tr('TiDB refuses SET before PLACEMENT POLICY.'),
  createdLater: tr(
    'The policy {name} is created further down, so TiDB does not know it here. Create it first.',
  ),
  inUse: tr('{user} still uses {name}, so TiDB refuses to drop it. Give it PLACEMENT POLICY=DEFAULT first.'),
  ignoredOption: tr(
    'TiDB accepts {option}, but ignores it. Use FOLLOWERS, which does not count the leader, and CONSTRAINTS.',
  ),
  noOptions: tr('A policy needs at least one option, such as FOLLOWERS=2: TiDB refuses it without.'),
  reserved: tr(
    'A policy cannot be called “default”: PLACEMENT POLICY=DEFAULT takes a policy away from a table.',
  ),
  unknownOption: tr(
    '“{text}” is not an option of a placement policy: TiDB refuses the statement. The options are {known}.',
  ),
  unknownOptionNear: tr(
    '“{text}” is not an option of a placement policy: TiDB refuses the statement. Did you mean {near}?',
  ),
  twice: tr('{option} occurs twice: TiDB uses only this one.'),
  first: tr('The first one.'),
  needsText: tr('{option} takes a text in quotes, such as {example}.'),
  needsCount: tr('{option} takes a number without quotes, such as {option}={example}.'),
  followersZero: tr(
    'FOLLOWERS must be at least 1: TiDB refuses 0. FOLLOWERS=2 makes three replicas, with the leader.',
  ),
  tooManyFollowers: tr('FOLLOWERS is at most {most}: TiDB refuses {count}.'),
  mixed: tr(
    '{option} does not go with {other}: TiDB refuses a policy that has both. Use either regions or constraints.',
  ),
  other: tr('{other} is here.'),
  primaryMissing: tr(
    'REGIONS needs PRIMARY_REGION, the region that holds the leaders. TiDB refuses the policy without it.',
  ),
  regionsMissing: tr(
    'PRIMARY_REGION needs REGIONS with {primary} among them. TiDB refuses the policy without it.',
  ),
  primaryNotInRegions: tr(
    'PRIMARY_REGION is {primary}, which is not one of REGIONS ({regions}): TiDB refuses the policy.',
  ),
  schedule: tr('No schedule “{text}”: TiDB knows EVEN and MAJORITY_IN_PRIMARY.'),
  majority: tr(
    '{atHome} of {replicas} replicas are in {primary}: commits stay in the region, but without it the others have no quorum, and the tables are not available until it is back.',
  ),
  scheduleAlone: tr('SCHEDULE does nothing without PRIMARY_REGION and REGIONS.'),
  listOrDictionary: tr('{option} takes a list or a dictionary: {example}.'),
  listOnly: tr('{option} takes only a list: {example}.'),
  survival: tr('SURVIVAL_PREFERENCES takes a list of label keys, coarse to fine: {example}.'),
  constraint: tr(
    '“{text}” is not a constraint: write + or −, a label key, = and one value, such as {example}.',
  ),
  attribute: tr('“{text}” is not an attribute: TiDB has only #evict-leader, and only in a dictionary.'),
  tiflash: tr('A policy cannot place peers on TiFlash; ALTER TABLE … SET TIFLASH REPLICA does that.'),
  noSpace: tr(
    'A space is missing after the colon: “{text}” is one word to YAML, without a number. Write {example}.',
  ),
  dictionaryCount: tr('“{text}” needs a number of replicas, 1 or more, such as {example}.'),
  conflict: tr('“{text}” contradicts “{other}”: no store has both, and TiDB refuses the policy.'),
  sum: tr(
    '{option} asks for {sum} replicas, but {counter} is {count}: TiDB refuses that. Write {counter}={sum}.',
  ),
  learnersMissing: tr(
    'If LEARNER_CONSTRAINTS is a list, LEARNERS must give the number of learners. TiDB refuses the policy without it.',
  ),
  followersAlone: tr(
    'With CONSTRAINTS as a dictionary, which counts the replicas, FOLLOWERS needs FOLLOWER_CONSTRAINTS: TiDB refuses it alone. Remove FOLLOWERS.',
  ),
  noLeader: tr(
    'No replica of this policy may lead: PD refuses it. Give it LEADER_CONSTRAINTS, or take #evict-leader away from one entry.',
  ),
  duplicate: tr(
    'The policy {name} is created twice: TiDB refuses the second. Use CREATE OR REPLACE or ALTER.',
  ),
  alterDrops: tr(
    'ALTER replaces the whole policy, and {name} loses {lost}. Write all options that you want to keep.',
  ),
  before: tr('{name} as it was.'),
  unknownPolicy: tr('This file does not create a policy {name}. Did you mean {near}?'),
  fullWidth: tr('The character “{found}” only looks like “{wanted}”, and TiDB refuses the statement.'),
  tiflashCount: tr(
    'TIFLASH REPLICA needs a whole number without quotes, such as 2. TiDB refuses the statement.',
  ),
  tiflashLabels: tr(
    'Write the labels as LOCATION LABELS "zone", "host", each in quotes. TiDB refuses the statement.',
  ),
  replaceCharacter: tr('Replace it by “{wanted}”'),
  rename: tr('Write {near}'),
};

/** Returns a finding whose code is `policies/` followed by `code`. */
export function policyFinding(
  [code, severity]: readonly [code: string, severity: Severity],
  at: Place,
  template: Template,
  details?: Details,
): Finding {
  return newFinding(`policies/${code}`, severity, at, template, details);
}

/** Returns a fix that replaces the text at a place with `newText`. A safe fix may be applied without the user's review. */
export function replaceTextFix(at: Place, newText: string, safe = false): Fix {
  return replacement(message(messages.rename, { near: newText }), safe, at, newText);
}
