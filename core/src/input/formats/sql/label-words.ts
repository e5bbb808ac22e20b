/**
 * Collects the label keys and values in the options of all policy statements, even of policies that are invalid or
 * dropped.
 */

import type { LabelWord, PlacedWord } from '../../cluster/placement';
import { setsReplicas, type TiflashStatement } from '../../cluster/tiflash-statements';
import { readConstraint } from './constraint';
import { readConstraintText, split } from './constraint-list';
import type { Literal } from './literal';
import type { PolicyStatement } from './statements';

export function labelWords(statements: readonly PolicyStatement[]): LabelWord[] {
  return statements.flatMap(({ options }) =>
    options.flatMap(({ name, value }) => {
      if (value === undefined || !('whole' in value)) return [];
      const option = name.text.toUpperCase();
      if (option === 'PRIMARY_REGION' || option === 'REGIONS') return [implied(name), ...regions(value)];
      if (option === 'SURVIVAL_PREFERENCES') return listed(value).map(keyIn);
      return option.endsWith('CONSTRAINTS') ? listed(value).flatMap(wordsOf) : [];
    }),
  );
}

/** Returns the keys in LOCATION LABELS. */
export function tiflashWords(statements: readonly TiflashStatement[]): LabelWord[] {
  return statements.filter(setsReplicas).flatMap(({ labels }) => labels.map(keyIn));
}

/** Returns the label key that a region option implies. TiDB always uses the label `region`. */
function implied({ at }: PlacedWord): LabelWord {
  return { kind: 'label-key', text: 'region', at, bare: true };
}

function regions(literal: Literal): LabelWord[] {
  return split(literal, ',').map((piece) => valueIn(piece, 'region'));
}

function listed(literal: Literal): readonly PlacedWord[] {
  const read = readConstraintText(literal);
  if (read.kind === 'neither') return [];
  return read.kind === 'list' ? read.items : read.entries.flatMap(({ parts }) => parts);
}

function wordsOf(piece: PlacedWord): LabelWord[] {
  const read = readConstraint(piece);
  if ('code' in read) return [];
  const { constraint, places } = read;
  const { key } = constraint;
  const values = constraint.values.flatMap((text, index) => {
    const at = places.values[index];
    return at === undefined ? [] : [valueIn({ text: text.trim(), at }, key)];
  });
  return [keyIn({ text: key, at: places.key }), ...values];
}

function keyIn({ text, at }: PlacedWord): LabelWord {
  return { kind: 'label-key', text, at, bare: true };
}

function valueIn({ text, at }: PlacedWord, of: string): LabelWord {
  return { kind: 'label-value', text, of, at, bare: true };
}
