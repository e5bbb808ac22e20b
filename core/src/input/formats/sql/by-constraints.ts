/**
 * Translates an SQL placement policy with constraint options into drafts of PD's placement rules. Such an option is
 * either a list of constraints, `[+zone=z1]`, or a dictionary that gives a number of replicas for each set of
 * constraints, `{+zone=z1: 2}`. Source: pingcap/tidb, pkg/ddl/placement/bundle.go, NewBundleFromConstraintsOptions;
 * rule.go, newRules.
 */
import type { Finding } from '../../../base/findings/finding';
import { message } from '../../../base/messages/message';
import type { Place } from '../../../base/text/tree/node';
import type { RuleRole } from '../../../engines/placement/model/rule';
import type { TranslatedPolicy } from './by-regions';
import { combineConstraints, type PolicyConstraint, readConstraints } from './constraint';
import { type ConstraintText, type DictionaryEntry, readConstraintText } from './constraint-list';
import type { DraftRule } from './draft';
import { messages, policyFinding, replaceTextFix } from './messages';
import { constraintOptions, defaultPolicyFollowers, type OptionName, regionOptions } from './options';
import type { PolicySettings } from './settings';

const listExample = '"[+zone=z1]"';
const dictionaryExample = '"[+zone=z1]", "{+zone=z1: 1, +zone=z2: 2}"';

/**
 * Returns whether a policy has a constraint option. `texts` holds its options with a string value, and `counts` those
 * with a number.
 */
export function hasConstraintOptions({ texts, counts }: PolicySettings): boolean {
  return constraintOptions.some((name) => texts.has(name) || counts.has(name));
}

/**
 * Returns the draft rules of a policy. A finding or rule that stems from no particular option points at `policyNameAt`.
 */
export function translateConstraintOptions(settings: PolicySettings, policyNameAt: Place): TranslatedPolicy {
  const { texts, counts } = settings;
  const mixedFindings = checkMixed(settings);
  const common = readOption(settings, 'CONSTRAINTS', 'voter', policyNameAt);
  const isCommonDictionary = common.drafts.length > 0;
  const leader = readOption(settings, 'LEADER_CONSTRAINTS', 'leader', policyNameAt);
  const followers = readOption(settings, 'FOLLOWER_CONSTRAINTS', 'voter', policyNameAt);
  const learners = readOption(settings, 'LEARNER_CONSTRAINTS', 'learner', policyNameAt);
  const parsedOptions = [common, leader, followers, learners];
  const findings = [...mixedFindings, ...parsedOptions.flatMap((parsed) => parsed.findings)];
  const drafts: DraftRule[] = [...common.drafts];

  // A CONSTRAINTS dictionary gives the voters, so a leader and followers are added only if their options are set.
  if (!isCommonDictionary || texts.has('LEADER_CONSTRAINTS')) {
    const at = texts.get('LEADER_CONSTRAINTS')?.name.at ?? texts.get('CONSTRAINTS')?.name.at ?? policyNameAt;
    drafts.push({ role: 'leader', count: 1, constraints: leader.list, at, countAt: at });
  }
  const followersOption = counts.get('FOLLOWERS');
  if (isCommonDictionary && !texts.has('FOLLOWER_CONSTRAINTS')) {
    if (followersOption !== undefined)
      findings.push(policyFinding(['bad-count', 'error'], followersOption.name.at, messages.followersAlone));
  } else if (followers.drafts.length > 0) {
    drafts.push(...followers.drafts);
    // The counts in FOLLOWER_CONSTRAINTS must add up to FOLLOWERS. If FOLLOWERS is missing and CONSTRAINTS is a
    // dictionary, TiDB expects the default of two.
    const fallback = isCommonDictionary ? defaultPolicyFollowers : undefined;
    findings.push(...checkSum(settings, followers.drafts, 'FOLLOWER', fallback));
  } else {
    const option = texts.get('FOLLOWER_CONSTRAINTS') ?? texts.get('CONSTRAINTS');
    const at = followersOption?.name.at ?? option?.name.at ?? policyNameAt;
    const count = followersOption?.value ?? defaultPolicyFollowers;
    const countAt = followersOption?.count.at ?? at;
    drafts.push({ role: 'voter', count, constraints: followers.list, at, countAt });
  }
  drafts.push(...learners.drafts, ...learnersFromCount(settings, learners));
  findings.push(...checkLearners(settings, learners));
  const completeDrafts = drafts.map((draft) =>
    withCommonConstraints(draft, isCommonDictionary ? [] : common.list, findings),
  );
  const canHaveLeader = completeDrafts.some(({ role }) => role === 'leader' || role === 'voter');
  if (!canHaveLeader && findings.length === 0)
    findings.push(policyFinding(['no-leader', 'error'], policyNameAt, messages.noLeader));
  return { drafts: completeDrafts, findings };
}

interface ParsedOption {
  /** The constraints, if the option is a list. */
  readonly list: readonly PolicyConstraint[];
  /** One draft rule for each entry, if the option is a dictionary. */
  readonly drafts: readonly DraftRule[];
  readonly findings: readonly Finding[];
}

function readOption(
  settings: PolicySettings,
  name: OptionName,
  role: RuleRole,
  policyNameAt: Place,
): ParsedOption {
  const option = settings.texts.get(name);
  if (option === undefined) return { list: [], drafts: [], findings: [] };
  const parsedText = readConstraintText(option.literal);
  const wrongShape = (): ParsedOption => {
    const template = role === 'leader' ? messages.listOnly : messages.listOrDictionary;
    const args = { option: name, example: role === 'leader' ? listExample : dictionaryExample };
    const at = option.literal.at;
    return {
      list: [],
      drafts: [],
      findings: [policyFinding(['bad-constraint', 'error'], at, template, { args })],
    };
  };
  switch (parsedText.kind) {
    case 'neither':
      return wrongShape();
    case 'list': {
      const { constraints, findings } = readConstraints(parsedText.items);
      return { list: constraints, drafts: [], findings };
    }
    case 'dictionary':
      if (role === 'leader') return wrongShape();
      return readDictionary(parsedText, role, option.name.at ?? policyNameAt);
  }
}

function readDictionary(
  { entries }: Extract<ConstraintText, { kind: 'dictionary' }>,
  role: RuleRole,
  at: Place,
): ParsedOption {
  const findings: Finding[] = [];
  const keys = new Set<string>();
  const drafts = entries.flatMap((entry): DraftRule[] => {
    // The attribute `#evict-leader` means that these replicas vote but never lead, which is PD's role `follower`.
    const neverLeads = entry.parts.some(({ text }) => text === '#evict-leader');
    const parsed = readConstraints(entry.parts.filter(({ text }) => text !== '#evict-leader'));
    const entryFindings = [...checkKey(entry, keys), ...checkCount(entry), ...parsed.findings];
    keys.add(entry.key.text);
    findings.push(...entryFindings);
    if (entry.count === undefined || entryFindings.length > 0) return [];
    return [
      {
        role: neverLeads && role === 'voter' ? 'follower' : role,
        count: entry.count.value,
        constraints: parsed.constraints,
        at: parsed.constraints[0]?.places.at ?? at,
        countAt: entry.count.at,
      },
    ];
  });
  return { list: [], drafts, findings };
}

/** TiDB decodes a dictionary strictly, and looks for attributes before it trims the parts of a key. */
function checkKey({ key }: DictionaryEntry, earlierKeys: ReadonlySet<string>): Finding[] {
  if (earlierKeys.has(key.text))
    return [
      policyFinding(['bad-constraint', 'error'], key.at, messages.keyTwice, { args: { text: key.text } }),
    ];
  const unspaced = key.text.replace(/\s*#evict-leader\s*/g, '#evict-leader');
  if (unspaced === key.text) return [];
  const hasEscapes = key.at.to - key.at.from !== key.text.length;
  const fixes = hasEscapes ? [] : [replaceTextFix(key.at, unspaced, true)];
  return [policyFinding(['bad-constraint', 'error'], key.at, messages.spacedAttribute, { fixes })];
}

/**
 * Checks that a dictionary's entry has a positive count. A count without a space before it, as in `{+zone=z1:2}`, is
 * parsed as a part of the key (`isCountInKey`).
 */
function checkCount({ key, count, isCountInKey }: DictionaryEntry): Finding[] {
  if (isCountInKey) {
    const fixed = key.text.replace(/:(\d+)$/, ': $1');
    const args = { text: key.text, example: fixed };
    const fixes = [replaceTextFix(key.at, fixed)];
    return [policyFinding(['bad-constraint', 'error'], key.at, messages.noSpace, { args, fixes })];
  }
  if (count !== undefined && count.value > 0) return [];
  const args = { text: key.text, example: `{${key.text}: 1}` };
  return [
    policyFinding(['bad-constraint', 'error'], count?.at ?? key.at, messages.dictionaryCount, { args }),
  ];
}

/** Checks that a dictionary's counts add up to FOLLOWERS or LEARNERS. `fallback` is used if that option is missing. */
function checkSum(
  settings: PolicySettings,
  drafts: readonly DraftRule[],
  prefix: 'FOLLOWER' | 'LEARNER',
  fallback?: number,
): Finding[] {
  const [option, countOptionName] = [`${prefix}_CONSTRAINTS`, `${prefix}S`] as const;
  const countOption = settings.counts.get(countOptionName);
  const expectedSum = countOption?.value ?? fallback;
  const sum = drafts.reduce((total, { count }) => total + count, 0);
  const at = countOption?.count.at ?? settings.texts.get(option)?.name.at;
  if (expectedSum === undefined || expectedSum === sum || at === undefined) return [];
  const args = { option, counter: countOptionName, sum, count: expectedSum };
  const fixes = countOption === undefined ? [] : [replaceTextFix(at, String(sum))];
  return [policyFinding(['bad-count', 'error'], at, messages.sum, { args, fixes })];
}

function checkLearners(settings: PolicySettings, { drafts, findings }: ParsedOption): Finding[] {
  const option = settings.texts.get('LEARNER_CONSTRAINTS');
  if (drafts.length > 0) return checkSum(settings, drafts, 'LEARNER');
  if (option === undefined || findings.length > 0 || settings.counts.has('LEARNERS')) return [];
  return [policyFinding(['bad-count', 'error'], option.name.at, messages.learnersMissing)];
}

/** Returns the draft for the LEARNERS option, unless a dictionary in LEARNER_CONSTRAINTS already gives the learners. */
function learnersFromCount(settings: PolicySettings, { drafts, list }: ParsedOption): DraftRule[] {
  const learnersOption = settings.counts.get('LEARNERS');
  if (learnersOption === undefined || drafts.length > 0) return [];
  const { name, count, value } = learnersOption;
  return [{ role: 'learner', count: value, constraints: list, at: name.at, countAt: count.at }];
}

/** Reports a policy that has both a constraint option and a region option, such as PRIMARY_REGION. */
function checkMixed({ texts, counts }: PolicySettings): Finding[] {
  const constraintOption = constraintOptions.find((name) => texts.has(name) || counts.has(name));
  const regionOption = regionOptions.find((name) => texts.has(name));
  const regionOptionAt = regionOption === undefined ? undefined : texts.get(regionOption)?.name.at;
  const constraintOptionAt =
    constraintOption === undefined
      ? undefined
      : (texts.get(constraintOption) ?? counts.get(constraintOption))?.name.at;
  if (
    regionOption === undefined ||
    constraintOption === undefined ||
    regionOptionAt === undefined ||
    constraintOptionAt === undefined
  )
    return [];
  const args = { option: regionOption, other: constraintOption };
  const related = [{ at: constraintOptionAt, message: message(messages.other, args) }];
  return [policyFinding(['mixed-options', 'error'], regionOptionAt, messages.mixed, { args, related })];
}

/**
 * Returns the draft plus the constraints of the `CONSTRAINTS` list, which apply to every role. If constraints conflict,
 * appends that to `findings`, unless it is already there.
 */
function withCommonConstraints(
  draft: DraftRule,
  common: readonly PolicyConstraint[],
  findings: Finding[],
): DraftRule {
  const combined = combineConstraints([...draft.constraints, ...common]);
  for (const finding of combined.findings) {
    const isReported = findings.some(
      ({ at }) => at.from === finding.at.from && at.block === finding.at.block,
    );
    if (!isReported) findings.push(finding);
  }
  return { ...draft, constraints: combined.constraints };
}
