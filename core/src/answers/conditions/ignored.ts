/** Names the ignored values of a plan file or a scenario in each answer that would have used them, and withdraws its ✓. */

import { localized, type Message, message, render, tr } from '../../base/messages/message';
import { paragraph, punctuation } from '../../base/messages/punctuation';
import type { Unrendered } from '../../base/messages/rendered';
import type { AnswerOutcome, ConditionName } from '../../model/results/outcome';
import type { Remark } from '../../model/results/statements/remark';
import { isWorse, withCheck, withRemarks } from '../../model/results/verdict';
import type { IgnoredValue } from '../../workspace/record/ignored-value';
import { bearingOf } from './unread';

const messages = {
  plan: {
    sentence: tr('{key} on line {line} of the plan file is ignored.'),
    line: tr('line {line} of the plan file'),
    name: tr('“{name}” in the plan file'),
  },
  scenario: {
    sentence: tr('Line {line} of the scenario is not simulated as it is written.'),
    line: tr('line {line} of the scenario'),
    name: tr('“{name}” in the scenario'),
  },
  doubted: tr('{key} on line {line} of the plan file may have a mistake.'),
  change: tr('Change “{name}” to “{near}” on line {line} of the plan file, in `{key}`.'),
  correct: tr('Correct `{key}` on line {line} of the plan file.'),
  but: tr('{headline}, but {value} is ignored'),
  alone: { ...tr('Cannot tell, because {value} is ignored'), short: tr('Ignores {value}') },
  more: tr('Further values are ignored too, {count} in all.<cli> `regionwise check` lists them.</cli>'),
};

/** The id of the remarks on ignored values. */
export const ignoredId = 'ignored-value';

/** The id of the action that corrects the value which gives the headline. */
export const correctionId = 'correct-value';

/** The most values that an answer names. */
const maxNamed = 3;

/** A longer name would not fit into a headline, which then gives its line. */
const maxNameLength = 24;

/** Returns the values that an answer with these conditions names. Those that withdraw its ✓ come first. */
export function bearingValues(values: readonly IgnoredValue[], conditions: readonly ConditionName[]) {
  const bearing = (value: IgnoredValue) =>
    value.file === 'scenario' ? 'mark' : bearingOf(value, conditions);
  const deciding = values.filter((value) => value.use === undefined && bearing(value) === 'mark');
  const others = values.filter((value) => !deciding.includes(value) && (value.isError || bearing(value)));
  return { deciding, named: [...deciding, ...others] };
}

/**
 * Returns the statements on the values that an answer with these conditions would have used. `reason` is the value that
 * gives the mark. If the headline says that it is ignored, its reason does not say so again.
 */
export function ignoredRemarks(
  values: readonly IgnoredValue[],
  conditions: readonly ConditionName[],
  reason?: IgnoredValue,
  isInHeadline = true,
): Unrendered<Remark>[] {
  const { named } = bearingValues(values, conditions);
  const head = { id: ignoredId, part: 'also', rank: 'vital', status: 'unknown' } as const;
  return [
    ...named.slice(0, maxNamed).flatMap((value) => {
      const topic = `files:${value.file}-${value.line}-${value.key}` as const;
      return value === reason
        ? reasonRemarks(value, topic, isInHeadline)
        : { ...head, topic, text: sentencesOn(value) };
    }),
    ...(named.length > maxNamed
      ? [{ ...head, topic: 'files:more', text: message(messages.more, { count: named.length }) } as const]
      : []),
  ];
}

/** Says what is wrong with a value, and how to correct it. An error has its action already, which is to run `check`. */
function reasonRemarks(
  value: IgnoredValue,
  topic: Remark['topic'],
  isInHeadline: boolean,
): Unrendered<Remark>[] {
  const { file, key, line, name = '', why, slip, isError } = value;
  const reason = { id: ignoredId, topic, part: 'reason', rank: 'vital' } as const;
  if (file === 'scenario' || isError) return [{ ...reason, text: sentencesOn(value) }];
  const text = message(slip ? messages.change : messages.correct, {
    key,
    line,
    name,
    near: slip?.near ?? '',
  });
  const fact = slip?.fact ?? why;
  return [
    { ...reason, text: isInHeadline ? withFullStop(fact) : sentencesOn({ ...value, why: fact }) },
    { id: correctionId, topic, part: 'todo', rank: 'vital', text },
  ];
}

/**
 * Returns the verdict with a statement on each value that it would have used. Its condition `files` is then at least
 * unknown. `further` are the conditions of other answers that are shown with this verdict.
 */
export function withIgnored(
  outcome: Unrendered<AnswerOutcome>,
  values: readonly IgnoredValue[],
  further: readonly ConditionName[] = [],
): Unrendered<AnswerOutcome> {
  const conditions = [...outcome.conditions.map(({ what }) => what), ...further];
  const [first] = bearingValues(values, conditions).deciding;
  const doubted = first ? withDoubtAbout(outcome, first) : outcome;
  const reason = doubted.headline === outcome.headline ? undefined : first;
  return withRemarks(doubted, ignoredRemarks(values, conditions, reason));
}

function withDoubtAbout(outcome: Unrendered<AnswerOutcome>, first: IgnoredValue): Unrendered<AnswerOutcome> {
  const { status, headline, short, conditions } = outcome;
  if (conditions.some((one) => one.what === 'files' && !isWorse('unknown', one.status))) return outcome;
  const { file, name = '', line } = first;
  const isNamed = name !== '' && name.length <= maxNameLength;
  const value = message(messages[file][isNamed ? 'name' : 'line'], { name, line });
  const headlines = [
    ...(status === 'ok' ? [headline, short ?? headline] : []).map((own) =>
      message(messages.but, { headline: own, value }),
    ),
    message(messages.alone, { value }),
  ];
  return withCheck(
    { ...outcome, conditions: conditions.filter(({ what }) => what !== 'files') },
    {
      what: 'files',
      trouble: { status: 'unknown', headlines, reason: sentencesOn(first) },
      rests: [{ sources: [first.key] }],
    },
  );
}

function sentencesOn({ file, key, line, why, use }: IgnoredValue): Message {
  return paragraph([
    message(use === 'doubted' ? messages.doubted : messages[file].sentence, { key, line }),
    withFullStop(why),
  ]);
}

/** The message of a finding may lack its full stop. */
function withFullStop(why: Message): Message {
  return localized((language) => {
    const text = render(why, language);
    return /[.?!。？！]$/.test(text) ? text : text + punctuation(language).stop;
  });
}
