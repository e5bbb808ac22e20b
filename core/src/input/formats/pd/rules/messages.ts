/** Holds the messages for placement rules that PD rejects or that do not have the intended effect. */

import type { Finding, Fix, Severity } from '../../../../base/findings/finding';
import { type Details, newFinding, replacement } from '../../../../base/findings/finding';
import { message, type Template, tr } from '../../../../base/messages/message';
import type { MapNode, Place } from '../../../../base/text/tree/node';
import { findRuleField } from './fields';

export const messages = {
  unknownKey: tr('“{key}” is not a key of {where}: PD silently ignores it. The keys are {known}.'),
  unknownKeyNear: tr('“{key}” is not a key of {where}: PD silently ignores it. Did you mean “{near}”?'),
  wrongType: tr(
    '“{key}” must be {wanted}, not {found}: PD refuses the whole file. Write it as in {example}.',
  ),
  notAnObject: tr('This must be an object { … }: PD refuses the whole file.'),
  role: tr('No role “{role}”: PD knows voter, leader, follower and learner, in lowercase letters.'),
  noRole: tr('A rule needs `role`: voter, leader, follower or learner. PD refuses it without one.'),
  count: tr('count is {count}, and PD refuses a rule that places no peer. Write 1 or more.'),
  noCount: tr('A rule needs `count`, how many peers it places; without one it is 0, and PD refuses that.'),
  deletes: tr(
    'count is 0: `pd-ctl config placement-rules save` takes that as a request to delete this rule.',
  ),
  skipped: tr('count is {count}: `pd-ctl config placement-rules save` silently ignores the rule.'),
  manyLeaders: tr(
    'A Region has one leader: PD refuses count {count} for the role leader. Take the role voter for the other {others}.',
  ),
  noId: tr('A rule without {key} is refused by PD. Give it one.'),
  groupMismatch: tr(
    'This rule has the group {own}, but its bundle has {bundle}: PD refuses that. Leave group_id out, or make the two equal.',
  ),
  hex: tr('{key} is not a hexadecimal text: it has {fault}. Take it as `pd-ctl` or `tidb-ctl` prints it.'),
  // This phrase and the next fill `{fault}` in `hex`.
  oddLength: tr('an odd number of digits'),
  notHex: tr('other letters than 0–9 and a–f'),
  endBeforeStart: tr(
    'The range is empty: end_key must be greater than start_key. Leave end_key empty for a range without end.',
  ),
  keyNotEncoded: tr(
    '{key} is not a key as TiDB encodes them (groups of 8 bytes, each followed by a marker): PD refuses it, unless its key-type is raw.',
  ),
  operator: tr('No operator “{op}”: PD knows in, notIn, exists and notExists.'),
  noOperator: tr('A constraint needs `op`: in, notIn, exists or notExists.'),
  noKey: tr(
    'A constraint needs `key`, the label that it compares. Without one it finds no label on any store.',
  ),
  noValues: tr('“{op}” without values: {effect}. Give it values, or use {instead}.'),
  // This phrase and the next fill `{effect}` in `noValues`.
  matchesNone: tr('no store matches'),
  matchesAll: tr('every store matches'),
  uselessValues: tr('“{op}” takes no values: PD ignores these.'),
  isolation: tr(
    'isolation_level is {level}, which is not one of the location_labels ({labels}): PD isolates by {first}, the first of them. Name one of the list.',
  ),
  isolationAlone: tr(
    'isolation_level does nothing without location_labels. Add `"location_labels": [{labels}]`.',
  ),
  witnessOnTiFlash: tr('A witness cannot be on TiFlash: PD refuses it.'),
  twice: tr('The rule {group}/{id} occurs twice: PD keeps only this one.'),
  groupTwice: tr('The group {group} occurs twice: PD keeps only this one.'),
  first: tr('The first one.'),
  emptyBundle: tr('The group {group} has no rules: it places nothing{override}.'),
  // `{override}` in `emptyBundle` is filled with `overridesNothing` or with the empty text `nothing`.
  overridesNothing: tr(
    ', and its group_override drops nothing, since only a group with rules overrides others',
  ),
  nothing: tr(''),
  neverApplies: tr(
    'This rule never takes effect: {by} overrides it in the whole of its range. Remove it, or give it a higher index.',
  ),
  overrides: tr('{by} overrides it.'),
  rangeManyLeaders: tr(
    'Together the rules ask for {count} leaders in {range}. A Region has one, and PD refuses the whole file. Use the role voter for the others.',
  ),
  rangeWithoutVoter: tr(
    'No rule for a leader or voter is left in {range}, so no peer may lead, and PD refuses the whole file.',
  ),
  rangeWithoutRule: tr('{range} is left without any rule: PD refuses the whole file.'),
  // This phrase and the next three describe a key range for `{range}`.
  wholeRange: tr('the whole key space'),
  keyRange: tr('the range {start} to {end}'),
  noStart: tr('the first key'),
  noEnd: tr('the last key'),
  // This text and the next two are the titles of fixes.
  rename: tr('Write “{near}”'),
  unquote: tr('Take the quotes away'),
  writeCount: tr('Set count to 1'),
};

/** Returns a finding whose code is `placement-rules/` followed by `code`. */
export function ruleFinding(
  [code, severity]: readonly [code: string, severity: Severity],
  at: Place,
  template: Template,
  details?: Details,
): Finding {
  return newFinding(`placement-rules/${code}`, severity, at, template, details);
}

/** Returns a fix that replaces the text at a place with `word` in double quotes. */
export function replaceWithWordFix(at: Place, word: string): Fix {
  return replacement(message(messages.rename, { near: word }), false, at, JSON.stringify(word));
}

/** Returns a fix that gives a rule these `location_labels`. */
export function locationLabelsFix(rule: MapNode, labels: readonly string[]): Fix[] {
  const list = `[${labels.map((label) => JSON.stringify(label)).join(', ')}]`;
  const field = `"location_labels": ${list}`;
  const title = message(tr('Write {field}'), { field });
  const [old, last] = [findRuleField(rule, 'location_labels')?.value, rule.pairs.at(-1)];
  if (old !== undefined) return [replacement(title, false, old, list)];
  if (last === undefined) return [];
  // The new field gets a line of its own if the last field has one.
  const gap = /\r?\n[ \t]*$/.exec(last.block.text.slice(Math.max(0, last.from - 80), last.from))?.[0] ?? ' ';
  return [replacement(title, false, { block: last.block, from: last.to, to: last.to }, `,${gap}${field}`)];
}
