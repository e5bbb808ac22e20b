/**
 * Defines a form field whose answer is written into a plan. The forms for sizing and for `design` consist of such
 * fields.
 */

import { type Language, type Message, type Template, translate } from '../../base/messages/message';
import { copyInFlow } from '../../base/text/edit/copy-yaml';
import { asScalar } from '../../base/text/tree/walk';
import { planNodeAt } from '../../input/formats/plan/entries';
import type { Plan } from '../../input/formats/plan/plan';
import { type Question, toQuestion } from '../new/question';
import { type KeyQuestion, writes } from './question';

interface Look<Text> {
  /** The kind of input. A switch has the value `on` or is empty. */
  readonly kind: 'text' | 'choice' | 'buttons' | 'switch';
  /** The placeholder of an empty text field. */
  readonly example?: string | undefined;
  /** The words shown after the field, such as `a year`. */
  readonly after?: Text;
  /** A query that returns the value. */
  readonly sql?: string | undefined;
  /** True if the field is shown in the same row as the previous field. */
  readonly isJoined?: boolean;
  /** True if the field is folded under *More*. */
  readonly isRare?: boolean;
  /** True if another file has the value, so the plan cannot change it. */
  readonly isFixed?: boolean;
}

/** The definition of a field. `suggested` is the value that the plan has, and `hint` says where to find one. */
export interface FieldRow extends KeyQuestion, Partial<Look<Template>> {
  /** True if the entries depend on other fields, so they are written even if this field's answer is unchanged. */
  readonly isDerived?: boolean;
}

/** A field as a form shows it. */
export interface AnswerField extends Omit<Question, 'step' | 'steps'>, Look<string> {}

/** Renders a field. The default `kind` is `choice` if the field has choices, and otherwise `text`. */
export function toField(row: FieldRow, problem: Message | undefined, language: Language): AnswerField {
  const { step: _, steps: __, ...shown } = toQuestion(row, [], problem, language);
  const { kind = row.choices.length > 0 ? 'choice' : 'text', example, after, sql } = row;
  const { isJoined = false, isRare = false, isFixed = false } = row;
  const words = after && { after: translate(after, language) };
  return { ...shown, ...words, kind, example, sql, isJoined, isRare, isFixed };
}

/** Returns the value at a key such as `workload.qps` as the plan spells it, or an empty text. */
export function writtenAt(plan: Plan | undefined, key: string): string {
  const node = planNodeAt(plan?.root, key.split('.'));
  return node === undefined ? '' : (asScalar(node)?.text ?? copyInFlow(node));
}

/** Returns the entries that remove these keys. */
export function removals(...keys: readonly string[]) {
  return keys.map((key) => ({ path: key.split('.'), yaml: '' }));
}

/** Returns a text field for a question. Clearing the field removes the keys that its value had written. */
export function textField(question: KeyQuestion, own: Partial<FieldRow> & { suggested: string }): FieldRow {
  const { id, title } = question;
  const entries = (answer: string) => {
    if (answer !== '') return question.entries(answer);
    const written = question.entries(own.suggested);
    const paths = written.ok ? written.result.map(({ path }) => ({ path, yaml: '' })) : [];
    return writes(...paths, ...removals(id));
  };
  return { id, title, choices: [], entries, ...own };
}
