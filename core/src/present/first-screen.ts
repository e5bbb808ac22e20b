/** Chooses the statements that have earned a place on a first screen. It reads their ranks and topics, never their words. */

import type { Part, Rank } from '../model/results/statements/remark';
import type { Statement, Summary } from './summary';

/** The most statements that a first screen shows in each part, unless further ones are vital. */
const limits: Readonly<Record<Part, number>> = {
  reason: 2,
  figures: 4,
  why: 3,
  todo: 3,
  also: 3,
  assumed: 3,
};

/** The most alternatives to an action. */
const maxAlternatives = 2;

const parts = Object.keys(limits) as Part[];
const ranks: readonly Rank[] = ['vital', 'main', 'detail'];
const statuses = ['failed', 'warning', 'unknown', undefined, 'ok'] as const;

export interface ChosenStatements {
  /** All statements, in the order of a screen. */
  readonly ordered: readonly Statement[];
  readonly shown: ReadonlySet<Statement>;
  /** Those that would be shown if their part had room. */
  readonly crowdedOut: ReadonlySet<Statement>;
}

const rankOf = ({ rank = 'detail' }: Statement) => ranks.indexOf(rank);

/** Returns what a first screen shows of a summary. */
export function chooseStatements({ statements, settled = [] }: Summary): ChosenStatements {
  const ordered = parts.flatMap((part) =>
    inOrder(
      statements.filter((one) => one.part === part),
      part,
    ),
  );
  const shown = new Set<Statement>();
  const crowdedOut = new Set<Statement>();
  const topics = new Set<string>();
  const vitalTopics = new Set(statements.flatMap((one) => (one.rank === 'vital' ? topicKey(one) : [])));
  const counts = new Map<Part | 'alternatives', number>();
  let isStepShown = false;
  for (const statement of ordered) {
    const { part, topic, rank = 'detail', isAlternative } = statement;
    const key = topicKey(statement);
    const isSettled = part !== 'reason' && part !== 'todo' && settled.includes(topic);
    const isRepeat = topics.has(key) || isSettled || vitalTopics.has(key);
    // Vital statements of one topic and one part are different points, such as two unread files.
    const isDue = rank === 'vital' ? !isSaidElsewhere(statement, shown) : rank === 'main' && !isRepeat;
    const place = isAlternative ? 'alternatives' : part;
    const count = counts.get(place) ?? 0;
    const hasRoom = isAlternative ? isStepShown && count < maxAlternatives : count < limits[part];
    if (isDue && (hasRoom || rank === 'vital')) {
      shown.add(statement);
      topics.add(key);
      counts.set(place, count + 1);
    } else if (isDue) crowdedOut.add(statement);
    if (part === 'todo' && !isAlternative) isStepShown = shown.has(statement);
  }
  return { ordered, shown, crowdedOut };
}

/** An action may take up a topic of the other parts, because it adds how. So may a figure, which adds how much. */
function topicKey({ part, topic }: Statement): string {
  return part === 'todo' || part === 'figures' ? `${part} ${topic}` : topic;
}

function isSaidElsewhere(statement: Statement, shown: ReadonlySet<Statement>): boolean {
  return [...shown].some((one) => one.part !== statement.part && topicKey(one) === topicKey(statement));
}

/** Problems come worst first, and assumptions by their rank. The other parts keep their order, because it has a meaning. */
function inOrder(statements: Statement[], part: Part): Statement[] {
  const badness = ({ status }: Statement) => statuses.indexOf(status);
  if (part === 'also') return statements.sort((a, b) => badness(a) - badness(b) || rankOf(a) - rankOf(b));
  return part === 'assumed' ? statements.sort((a, b) => rankOf(a) - rankOf(b)) : statements;
}
