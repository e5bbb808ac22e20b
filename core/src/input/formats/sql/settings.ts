/** Reads and validates the options of an SQL placement policy. If an option is repeated, the last wins, as in TiDB. */

import type { Finding } from '../../../base/findings/finding';
import { nearest } from '../../../base/findings/nearest';
import { message } from '../../../base/messages/message';
import { sourceOf } from '../../../base/text/tree/place';
import type { PlacedWord } from '../../cluster/placement';
import type { Literal } from './literal';
import { messages, policyFinding, replaceTextFix } from './messages';
import { maxPolicyFollowers, type OptionName, optionNames, policyOptions } from './options';
import type { PolicyStatement, WrittenOption } from './statements';

export interface TextOption {
  readonly name: PlacedWord;
  readonly literal: Literal;
}

/** An option with a number. `count` is the number as written, and `value` is the parsed number. */
export interface CountOption {
  readonly name: PlacedWord;
  readonly count: PlacedWord;
  readonly value: number;
}

/** The valid options of a policy, by the type of their value. An empty text and the count 0 are treated as missing. */
export interface PolicySettings {
  readonly texts: ReadonlyMap<OptionName, TextOption>;
  readonly counts: ReadonlyMap<OptionName, CountOption>;
  readonly findings: readonly Finding[];
}

const examples: Readonly<Record<OptionName, string>> = {
  PRIMARY_REGION: '"us-east-1"',
  REGIONS: '"us-east-1,us-west-1"',
  SCHEDULE: '"EVEN"',
  FOLLOWERS: '2',
  LEARNERS: '1',
  CONSTRAINTS: '"[+zone=z1]"',
  LEADER_CONSTRAINTS: '"[+zone=z1]"',
  FOLLOWER_CONSTRAINTS: '"{+zone=z1: 1, +zone=z2: 1}"',
  LEARNER_CONSTRAINTS: '"[+zone=z3]"',
  SURVIVAL_PREFERENCES: '"[zone, host]"',
};

export function readPolicySettings(statement: PolicyStatement): PolicySettings {
  const texts = new Map<OptionName, TextOption>();
  const counts = new Map<OptionName, CountOption>();
  // `strays` are unexpected tokens among the options.
  const findings: Finding[] = statement.strays.map((stray) => unknownOptionError(stray));
  const seen = new Map<OptionName, PlacedWord>();
  for (const option of statement.options) {
    const name = optionNames.find((known) => known === option.name.text.toUpperCase());
    if (name === undefined) {
      findings.push(ignoredOptionFinding(option) ?? unknownOptionError(option.name));
      continue;
    }
    const earlier = seen.get(name);
    if (earlier !== undefined) findings.push(repeatedOptionWarning(name, option.name, earlier));
    seen.set(name, option.name);
    const { value } = option;
    if (policyOptions[name] === 'text') {
      // Only a quoted string has the field `whole`, and only a number has `count`.
      const isString = value !== undefined && 'whole' in value;
      if (!isString) findings.push(wrongValueError(option, name));
      else if (isBlank(name, value.text))
        findings.push(
          policyFinding(['bad-value', 'error'], value.whole, messages.blankValue, { args: { option: name } }),
        );
      else if (value.text.trim() === '') texts.delete(name);
      else texts.set(name, { name: option.name, literal: value });
    } else if (value === undefined || !('count' in value) || Number(value.count.text) >= 2 ** 64) {
      findings.push(wrongValueError(option, name));
    } else {
      const countOption = { name: option.name, count: value.count, value: Number(value.count.text) };
      findings.push(...checkFollowers(name, countOption));
      if (countOption.value > 0) counts.set(name, countOption);
      else counts.delete(name);
    }
  }
  return { texts, counts, findings };
}

/** Returns true for a value that looks empty, but that TiDB refuses beside other options, or reads as no replicas. */
function isBlank(name: OptionName, text: string): boolean {
  if (/^(?:FOLLOWER|LEARNER)_/.test(name) && /^\s*\{\s*\}\s*$/.test(text)) return true;
  return /SCHEDULE|CONSTRAINTS/.test(name) && /^\s+$/.test(text);
}

function unknownOptionError(word: PlacedWord): Finding {
  const suggestion = nearest(word.text, optionNames);
  const args = { text: word.text, near: suggestion ?? '', known: optionNames.join(', ') };
  if (suggestion === undefined)
    return policyFinding(['unknown-option', 'error'], word.at, messages.unknownOption, { args });
  const fixes = [replaceTextFix(word.at, suggestion)];
  return policyFinding(['unknown-option', 'error'], word.at, messages.unknownOptionNear, { args, fixes });
}

/** TiDB parses and stores these two options, but makes no rule from them. Source: pkg/ddl/placement/bundle.go. */
function ignoredOptionFinding({ name, value, fullPlace }: WrittenOption): Finding | undefined {
  if (!/^VOTER(?:S|_CONSTRAINTS)$/i.test(name.text)) return undefined;
  const valueField = /^VOTERS$/i.test(name.text) ? 'count' : 'whole';
  if (value === undefined || !(valueField in value))
    return policyFinding(['bad-value', 'error'], name.at, messages.unexpected, {
      args: { text: sourceOf(fullPlace) },
    });
  const voters = 'count' in value ? Number(value.count.text) : 0;
  const fixes = voters > 1 ? [replaceTextFix(fullPlace, `FOLLOWERS=${voters - 1}`)] : [];
  const args = { option: name.text };
  return policyFinding(['unknown-option', 'warning'], name.at, messages.ignoredOption, { args, fixes });
}

function repeatedOptionWarning(option: OptionName, again: PlacedWord, first: PlacedWord): Finding {
  const related = [{ at: first.at, message: message(messages.first) }];
  return policyFinding(['option-twice', 'warning'], again.at, messages.twice, { args: { option }, related });
}

/** Returns the error for a missing value or a value of the wrong type, with a fix that adds or removes quotes. */
function wrongValueError({ name: { at }, value }: WrittenOption, name: OptionName): Finding {
  const wantsText = policyOptions[name] === 'text';
  const args = { option: name, example: examples[name] };
  if (value === undefined)
    return policyFinding(['bad-value', 'error'], at, wantsText ? messages.needsText : messages.needsCount, {
      args,
    });
  // The fields of `value` tell its type: a number has `count`, a bare word has `other`, and a string has `whole` (its
  // place, including the quotes).
  if (wantsText) {
    const word = 'count' in value ? value.count : 'other' in value ? value.other : undefined;
    const quote = word?.text.includes('"') ? "'" : '"';
    const fixes = word === undefined ? [] : [replaceTextFix(word.at, quote + word.text + quote)];
    return policyFinding(['bad-value', 'error'], word?.at ?? at, messages.needsText, { args, fixes });
  }
  const isQuotedNumber = 'whole' in value && /^\d+$/.test(value.text);
  const fixes = isQuotedNumber ? [replaceTextFix(value.whole, value.text, true)] : [];
  const place = 'whole' in value ? value.whole : 'other' in value ? value.other.at : at;
  return policyFinding(['bad-value', 'error'], place, messages.needsCount, { args, fixes });
}

function checkFollowers(name: OptionName, { value, count }: CountOption): Finding[] {
  if (name !== 'FOLLOWERS') return [];
  if (value === 0) return [policyFinding(['bad-count', 'error'], count.at, messages.followersZero)];
  if (value <= maxPolicyFollowers) return [];
  const args = { most: maxPolicyFollowers, count: value };
  return [policyFinding(['bad-count', 'error'], count.at, messages.tooManyFollowers, { args })];
}
