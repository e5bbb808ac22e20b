/**
 * Collects the label keys and values that SQL statements mention, even in placement policies that are invalid or
 * dropped.
 */

import type { LabelWord, PlacedWord } from '../../cluster/placement';
import { setsReplicas, type TiflashStatement } from '../../cluster/tiflash-statements';
import { readConstraint } from './constraint';
import { readConstraintText, splitWord } from './constraint-list';
import type { Literal } from './literal';
import type { PolicyStatement } from './statements';

export function labelWords(statements: readonly PolicyStatement[]): LabelWord[] {
  return statements.flatMap(({ options }) =>
    options.flatMap(({ name, value }) => {
      // Only a string literal has `whole`, its place including the quotes.
      const isString = value !== undefined && 'whole' in value;
      if (!isString) return [];
      const option = name.text.toUpperCase();
      if (option === 'PRIMARY_REGION' || option === 'REGIONS')
        return [impliedRegionKey(name), ...regionValues(value)];
      if (option === 'SURVIVAL_PREFERENCES') return listedItems(value).map(asLabelKey);
      return option.endsWith('CONSTRAINTS') ? listedItems(value).flatMap(constraintWords) : [];
    }),
  );
}

/** Returns the label keys in the LOCATION LABELS clauses of `SET TIFLASH REPLICA` statements. */
export function tiflashWords(statements: readonly TiflashStatement[]): LabelWord[] {
  return statements.filter(setsReplicas).flatMap(({ labels }) => labels.map(asLabelKey));
}

/** Returns the label key that the option PRIMARY_REGION or REGIONS implies. TiDB always uses the label `region`. */
function impliedRegionKey({ at }: PlacedWord): LabelWord {
  // `bare` means that a replacement for the word needs no quotes, as with any word inside an SQL string.
  return { kind: 'label-key', text: 'region', at, bare: true };
}

function regionValues(literal: Literal): LabelWord[] {
  return splitWord(literal, ',').map((word) => asLabelValue(word, 'region'));
}

/**
 * Returns the items of a list such as `[+zone=z1]`. For a dictionary such as `{+zone=z1: 2}`, returns the items in its
 * keys.
 */
function listedItems(literal: Literal): readonly PlacedWord[] {
  const parsed = readConstraintText(literal);
  if (parsed.kind === 'neither') return [];
  return parsed.kind === 'list' ? parsed.items : parsed.entries.flatMap(({ parts }) => parts);
}

function constraintWords(word: PlacedWord): LabelWord[] {
  const parsed = readConstraint(word);
  const isFinding = 'code' in parsed;
  if (isFinding) return [];
  const { constraint, places } = parsed;
  const { key } = constraint;
  const values = constraint.values.flatMap((text, index) => {
    const at = places.values[index];
    return at === undefined ? [] : [asLabelValue({ text: text.trim(), at }, key)];
  });
  return [asLabelKey({ text: key, at: places.key }), ...values];
}

function asLabelKey({ text, at }: PlacedWord): LabelWord {
  return { kind: 'label-key', text, at, bare: true };
}

function asLabelValue({ text, at }: PlacedWord, labelKey: string): LabelWord {
  return { kind: 'label-value', text, of: labelKey, at, bare: true };
}
