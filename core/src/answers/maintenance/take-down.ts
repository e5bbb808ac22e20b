/** Answers "Can I take this down now?" for each machine and Pod, as `maintenance` does when it is named alone. */

import { groupBy } from '../../base/collections/maps';
import { formatIn, type Language, type Message, message, tr } from '../../base/messages/message';
import { abbreviatedList } from '../../base/messages/name-lists';
import { rendered, type Words } from '../../base/messages/rendered';
import { absentNodes } from '../../model/description/absent-nodes';
import type { Description } from '../../model/description/describe';
import type { FailedDomain } from '../../model/description/failures/failed-domain';
import { partName } from '../../model/results/names';
import { type OutcomeStatus, statusMarks } from '../../model/results/outcome';
import { assumedText, verdictOf } from '../../model/results/verdict';
import { doubtOf } from './findings';
import { machinesOf } from './machines';
import { stopChecks } from './outcome';
import { defaultStopMs, StopJudge } from './stops';

export interface TakeDown {
  readonly status: OutcomeStatus;
  /** The short answer, such as `Yes` or `No. Without it, PD has no majority`. */
  readonly answer: Words;
  /** Full sentences that say how TiCDC and monitoring are affected, what is already down, and what is assumed. */
  readonly notes: readonly Words[];
}

const answers = {
  ok: tr('Yes'),
  warning: tr('Yes, but {why}'),
  failed: tr('No. Without it, {why}'),
  unknown: tr('Cannot tell, because {why}'),
};

const messages = {
  question: tr('Can I take this down now? {mark}{answer}.'),
  allUp: tr('No file shows another node as down.'),
  down: tr('Already down: {names}.'),
  simulated: tr('Down in the simulation: {names}.'),
};

/**
 * Returns the answers by node id, yielding every few milliseconds. Nodes count as already down if the files show them
 * as down, or if they are in the `simulated` domains. A machine that is down gets no answer.
 */
export function* judgingTakeDowns(
  described: Description,
  simulated: readonly FailedDomain[],
  language: Language,
): Generator<void, Map<string, TakeDown>> {
  const takeDowns = new Map<string, TakeDown>();
  const judge = StopJudge.of(described, simulated, defaultStopMs);
  if (judge === undefined) return takeDowns;
  // A Pod is asked about without its Node.
  const byName = groupBy(judge.described.nodes, ({ machineName }) => machineName);
  const machines = [...byName.values()].flatMap((nodes) =>
    machinesOf(
      nodes.filter((node) => !judge.down.has(node)),
      nodes,
    ),
  );
  const doubt = doubtOf(judge, simulated);
  const downNotes = countedAsDown(described, simulated);
  for (const [{ kind, nodes }, stop] of yield* judge.judgingEach(machines)) {
    const checks = stopChecks({ judge, doubt, kind }, [stop], (status, why) => [
      message(answers[status], { why }),
    ]);
    const verdict = verdictOf(checks, [message(answers.ok)]);
    const { status, conditions } = verdict;
    const assumes = assumedText(verdict);
    const why = conditions.find((one) => one.status === status)?.reason ?? '';
    const notes = [
      // Changefeeds move only if the cluster still serves.
      ...stop.after.companions.flatMap(({ takeOver, sentence }) =>
        status === 'failed' && takeOver.length > 0 ? [] : sentence,
      ),
      ...downNotes,
      ...(assumes === undefined ? [] : [assumes]),
    ];
    const takeDown = rendered<TakeDown>(
      { status, answer: message(answers[status], { why }), notes },
      language,
    );
    for (const { id } of byName.get(nodes[0]?.machineName ?? '') ?? []) takeDowns.set(id, takeDown);
  }
  return takeDowns;
}

/** Returns the question with its answer, and then the notes. */
export function takeDownLines({ status, answer, notes }: TakeDown, language: Language): string[] {
  // The mark for unknown is a question mark, which would look like a typo after the question.
  const mark = status === 'unknown' ? '' : `${statusMarks[status]} `;
  return [formatIn(language)(messages.question, { mark, answer }), ...notes];
}

/** Returns sentences that name what already counts as down. */
function countedAsDown(described: Description, simulated: readonly FailedDomain[]): Message[] {
  const downInFiles = [...absentNodes(described).silent].map(({ name }) => name);
  const simulatedNames = simulated.map(({ path }) => partName(path, { among: described.nodes }));
  const sentences = [
    ...(downInFiles.length > 0 ? [message(messages.down, { names: abbreviatedList(downInFiles) })] : []),
    ...(simulatedNames.length > 0
      ? [message(messages.simulated, { names: abbreviatedList(simulatedNames) })]
      : []),
  ];
  return sentences.length > 0 ? sentences : [message(messages.allUp)];
}
