/**
 * Reads a file of PD's placement rules. It holds rules, rule groups, or bundles (groups with their rules). Invalid
 * parts become findings, and valid parts are used.
 */

import type { Finding } from '../../../../base/findings/finding';
import { message } from '../../../../base/messages/message';
import type { MapNode, ScalarNode, YamlNode } from '../../../../base/text/tree/node';
import { asMap, asScalar, asSequence } from '../../../../base/text/tree/walk';
import { decodeKey } from '../../../../engines/placement/encoded-key';
import type { Key } from '../../../../engines/placement/model/key';
import type { PdRule } from '../../../../engines/placement/model/rule';
import type {
  ConstraintPlaces,
  LabelWord,
  PlacedWord,
  RuleFile,
  RuleFileShape,
  WrittenGroup,
  WrittenRule,
} from '../../../cluster/placement';
import { checkEffect } from './check-effect';
import { checkRule } from './check-rule';
import { checkTogether } from './check-together';
import { checkFields, headOf, integerOf, isTrue, mapsOf, textOf } from './decode';
import { findRuleField } from './fields';
import { messages, ruleFinding } from './messages';
import { type RawRule, rawRule } from './raw-rule';

export interface ReadRules {
  readonly file: RuleFile;
  readonly findings: readonly Finding[];
}

/** Reads the JSON of a file. `shape` says what the file holds, as `detectRules` has found. */
export function readRules(path: string, root: YamlNode, shape: RuleFileShape): ReadRules {
  const maps = itemsOf(root);
  const parts = maps.map((map) => readItem(map, shape));
  const file: RuleFile = {
    path,
    shape,
    rules: parts.flatMap(({ rules }) => rules),
    groups: parts.flatMap(({ groups }) => groups),
    words: parts.flatMap(({ words }) => words),
  };
  const findings = [
    ...nonObjectItems(root),
    ...parts.flatMap((part) => part.findings),
    ...checkTogether(
      file,
      parts.every(({ isComplete }) => isComplete),
    ),
  ];
  return { file, findings };
}

function itemsOf(root: YamlNode): readonly MapNode[] {
  const map = asMap(root);
  return map === undefined ? mapsOf(root) : [map];
}

/** Reports the items of the list that are not objects. */
function nonObjectItems(root: YamlNode): Finding[] {
  const items = asSequence(root)?.items ?? [];
  return items
    .filter((item) => asMap(item) === undefined)
    .map((item) => ruleFinding(['wrong-type', 'error'], headOf(item), messages.notAnObject));
}

/** What one JSON object contributes to the file. */
interface Part {
  readonly rules: readonly WrittenRule[];
  readonly groups: readonly WrittenGroup[];
  readonly findings: readonly Finding[];
  /** The label keys and values that the rules mention, even if the rules are invalid. */
  readonly words: readonly LabelWord[];
  /** True if every rule could be read. */
  readonly isComplete: boolean;
}

function readItem(map: MapNode, shape: RuleFileShape): Part {
  switch (shape) {
    case 'rules':
      return readRule(map, undefined);
    case 'groups': {
      const groups = readGroup(map, 'id', 'index', 'override');
      const findings = checkFields(map, 'group');
      return { rules: [], groups, findings, words: [], isComplete: groups.length > 0 };
    }
    case 'bundle':
    case 'bundles':
      return readBundle(map);
  }
}

function readBundle(map: MapNode): Part {
  const groups = readGroup(map, 'group_id', 'group_index', 'group_override');
  const groupId = textOf(map, 'group_id');
  const ruleParts = mapsOf(findRuleField(map, 'rules')?.value).map((rule) =>
    readRule(rule, groupId?.text ?? ''),
  );
  const findings = [...checkFields(map, 'bundle'), ...ruleParts.flatMap((part) => part.findings)];
  if (groupId === undefined || groupId.text === '') {
    const at = groupId ?? headOf(map);
    findings.push(ruleFinding(['missing-id', 'error'], at, messages.noId, { args: { key: 'group_id' } }));
  } else if (asSequence(findRuleField(map, 'rules')?.value)?.items.length === 0) {
    const overrideNote = message(
      isTrue(map, 'group_override') ? messages.overridesNothing : messages.nothing,
    );
    const args = { group: groupId.text, override: overrideNote };
    findings.push(ruleFinding(['empty-group', 'hint'], groupId, messages.emptyBundle, { args }));
  }
  return {
    rules: ruleParts.flatMap((part) => part.rules),
    groups,
    findings,
    words: ruleParts.flatMap((part) => part.words),
    isComplete: groups.length > 0 && ruleParts.every(({ isComplete }) => isComplete),
  };
}

/** Reads a group's settings from the fields with the given names, which differ between a group and a bundle. */
function readGroup(map: MapNode, idField: string, indexField: string, overrideField: string): WrittenGroup[] {
  const name = asScalar(findRuleField(map, idField)?.value);
  if (name === undefined || name.text === '') return [];
  const group = {
    id: name.text,
    index: integerOf(map, indexField)?.value ?? 0,
    override: isTrue(map, overrideField),
  };
  return [{ group, at: name }];
}

/** Reads one rule. `bundle` is the group id of the bundle that contains the rule, if any. */
function readRule(map: MapNode, bundle: string | undefined): Part {
  const raw = rawRule(map, bundle);

  const checked = checkRule(raw);
  const findings = [
    ...checkFields(map, 'rule'),
    ...raw.constraints.flatMap((constraint) => checkFields(constraint.map, 'constraint')),
    ...checked.findings,
    ...checkEffect(raw),
  ];
  const { rule } = checked;
  const isValid = rule !== undefined && !findings.some(({ severity }) => severity === 'error');
  return {
    rules: isValid ? [writtenRule(raw, rule)] : [],
    groups: [],
    findings,
    words: labelWords(raw),
    // A rule with a count of 0 only deletes a rule, so leaving it out does not make the file incomplete.
    isComplete: isValid || raw.count?.value === 0,
  };
}

function labelWords({ constraints, locationLabels, isolationLevel }: RawRule): LabelWord[] {
  const labelKeys = [...locationLabels, ...(isolationLevel === undefined ? [] : [isolationLevel])];
  return [
    ...labelKeys.map(labelKeyWord),
    ...constraints.flatMap(({ key, values }) => {
      if (key === undefined) return [];
      const valueWords = values.map(
        (at): LabelWord => ({ kind: 'label-value', text: at.text, of: key.text, at }),
      );
      return [labelKeyWord(key), ...valueWords];
    }),
  ];
}

function labelKeyWord(at: ScalarNode): LabelWord {
  return { kind: 'label-key', text: at.text, at };
}

function writtenRule(raw: RawRule, rule: PdRule): WrittenRule {
  return {
    rule,
    at: raw.head,
    map: raw.map,
    countAt: raw.count?.at ?? raw.head,
    constraints: raw.constraints.map(
      ({ map, key, values }): ConstraintPlaces => ({ at: headOf(map), key: key ?? headOf(map), values }),
    ),
    locationLabels: raw.locationLabels,
    bareKeys: [
      ...bareKey('start_key', rule.startKey, raw.startKey),
      ...bareKey('end_key', rule.endKey, raw.endKey),
    ],
  };
}

/**
 * Returns the name and place of `start_key` or `end_key` if its value is *bare*, meaning that it lacks TiDB's key
 * encoding.
 */
function bareKey(name: string, key: Key, at: ScalarNode | undefined): PlacedWord[] {
  if (at === undefined || key === '') return [];
  const isEncoded = 'bytes' in decodeKey(key);
  return isEncoded ? [] : [{ text: name, at }];
}

/** Returns the findings for bare keys. The caller reports them unless the cluster is known to accept such keys. */
export function bareKeyFindings({ rules }: RuleFile): Finding[] {
  return rules.flatMap(({ bareKeys = [] }) =>
    bareKeys.map(({ text, at }) =>
      ruleFinding(['bad-range', 'error'], at, messages.keyNotEncoded, { args: { key: text } }),
    ),
  );
}
