/**
 * Defines a multiple-choice question. The commands `new` and `design` declare such questions, and a client shows them.
 */
import {
  type Language,
  type Message,
  render,
  type Template,
  tr,
  translate,
  verbatim,
} from '../../base/messages/message';

/**
 * One answer that the user can pick. `Text` is an untranslated `Template` in a definition, and `string` once the
 * language is chosen.
 */
export interface QuestionChoice<Text = Template> {
  readonly value: string;
  readonly label: Text;
  readonly detail: Text;
}

export interface QuestionDefinition<Text = Template> {
  /** The key of the answer. */
  readonly id: string;
  readonly title: Text;
  readonly choices: readonly QuestionChoice<Text>[];
  /** The value of the choice that is suggested. */
  readonly suggested: string;
  /** A hint on what else may be typed. Absent if only the choices are valid. */
  readonly hint?: Text;
}

/** A question as a client shows it: translated, and with its position among all questions. */
export interface Question extends QuestionDefinition<string> {
  /** The reason why the last answer was refused. */
  readonly problem?: string;
  /** The number of this question, from 1 to `steps`. */
  readonly step: number;
  /** The number of questions in all. */
  readonly steps: number;
}

/** Returns a choice. Without a label, the choice shows its value. */
export function choice(
  value: string,
  label: Template = verbatim(value),
  detail: Template = tr(''),
): QuestionChoice {
  return { value, label, detail };
}

/** Renders a question. `ids` lists all questions in the order in which they are asked. */
export function toQuestion(
  { id, title, choices, suggested, hint }: QuestionDefinition,
  ids: readonly string[],
  problem: Message | undefined,
  language: Language,
): Question {
  return {
    id,
    title: translate(title, language),
    choices: choices.map(({ value, label, detail }) => ({
      value,
      label: translate(label, language),
      detail: translate(detail, language),
    })),
    suggested,
    ...(hint && { hint: translate(hint, language) }),
    ...(problem && { problem: render(problem, language) }),
    step: ids.indexOf(id) + 1,
    steps: ids.length,
  };
}
