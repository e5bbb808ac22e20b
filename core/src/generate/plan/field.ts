/**
 * Defines a form field whose answer is written into a plan. The forms for sizing and for `design` consist of such
 * fields. An answer is converted to entries: plan keys with their values. An empty value removes the key.
 */

import {
  type Language,
  type Message,
  render,
  type Template,
  translate,
  type Wording,
} from '../../base/messages/message';
import { copyInFlow } from '../../base/text/edit/copy-yaml';
import { asScalar } from '../../base/text/tree/walk';
import { numberPattern } from '../../base/units/exact';
import { parseQuantity } from '../../base/units/parse-quantity';
import { planNodeAt } from '../../input/formats/plan/entries';
import type { Plan } from '../../input/formats/plan/plan';
import { type Question, toQuestion } from '../new/question';
import { acceptWithEntries, type KeyQuestion } from './question';

/** How a field is shown. `Text` is a template before translation, and a string after it. */
interface Appearance<Text> {
  /**
   * The kind of input. A switch has the value `on` or is empty. `pictures` are buttons that each show a layout. `paste`
   * takes the output of `commands`.
   */
  readonly kind: 'text' | 'choice' | 'buttons' | 'pictures' | 'switch' | 'paste';
  /** The placeholder of an empty text field. */
  readonly example?: string | undefined;
  /** The words shown after the field, such as `a year`. */
  readonly after?: Text;
  /** An SQL query with which the user can look up the value. */
  readonly sql?: string | undefined;
  /** The shell commands that measure the value. */
  readonly commands?: readonly (Text extends string ? string : Wording)[] | undefined;
  /** True if the field is shown in the same row as the previous field. */
  readonly isJoined?: boolean;
  /** True if the field is hidden until the user expands *More*. */
  readonly isRare?: boolean;
  /** True if another file has the value, so the field is read-only. */
  readonly isFixed?: boolean;
  /** True if the field needs a value. While it is empty, its problem is shown as a request, and not as an error. */
  readonly isRequired?: boolean;
}

/**
 * The definition of a field. Two inherited properties have a special meaning: `suggested` is the plan's present value,
 * and `hint` tells the user where to look the value up.
 */
export interface FieldDefinition extends KeyQuestion, Partial<Appearance<Template>> {
  /** True if the entries depend on other fields, so they are written even if this field's answer is unchanged. */
  readonly isDerived?: boolean;
}

/** A field as a form shows it, with translated texts. Unlike a question of a wizard, it has no step number. */
export interface AnswerField extends Omit<Question, 'step' | 'steps'>, Appearance<string> {}

/** Renders a field. The default `kind` is `choice` if the field has choices, and otherwise `text`. */
export function toField(
  definition: FieldDefinition,
  problem: Message | undefined,
  language: Language,
): AnswerField {
  const { step: _, steps: __, ...question } = toQuestion(definition, [], problem, language);
  const { kind = definition.choices.length > 0 ? 'choice' : 'text', example, after, sql } = definition;
  const commands = definition.commands?.map((command) => render(command, language));
  const { isJoined = false, isRare = false, isFixed = false, isRequired = false } = definition;
  const translatedAfter = after && { after: translate(after, language) };
  return {
    ...question,
    ...translatedAfter,
    kind,
    example,
    sql,
    commands,
    isJoined,
    isRare,
    isFixed,
    isRequired,
  };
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

/**
 * Returns a text field for a question. `overrides.suggested` is the field's present value. An answer can write several
 * keys, so clearing the field removes all keys of the present value, as well as the question's own key.
 */
export function textField(
  question: KeyQuestion,
  overrides: Partial<FieldDefinition> & { suggested: string },
): FieldDefinition {
  const { id, title } = question;
  const entries = (answer: string) => {
    if (answer !== '') return question.entries(answer);
    const presentEntries = question.entries(overrides.suggested);
    const presentRemovals = presentEntries.ok
      ? presentEntries.result.map(({ path }) => ({ path, yaml: '' }))
      : [];
    return acceptWithEntries(...presentRemovals, ...removals(id));
  };
  return { id, title, choices: [], entries, ...overrides };
}

/** Multiplies an amount such as `20 GB/day`, and keeps its unit and its sign. Returns undefined for any other text. */
export function scaledAmount(
  text: string,
  dimension: 'bytes' | 'byteRate',
  factor: number,
  digits: number,
): string | undefined {
  const figure = parseQuantity(text, dimension, 'calendar');
  if (!figure.ok) return undefined;
  const scale = (number: string) =>
    `${Number((Number(number.replaceAll('_', '')) * factor).toPrecision(digits))}`;
  return factor === 1 ? text : figure.spelling.replace(numberPattern, scale);
}
