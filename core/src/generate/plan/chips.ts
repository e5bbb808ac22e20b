/** The assumptions of an answer that a key of the plan can settle. A report shows each as a chip that asks for it. */

import { type Language, translate } from '../../base/messages/message';
import type { Condition } from '../../model/results/outcome';
import type { Chip, ChipTopic } from '../../model/results/report';
import { allQuestions } from './ask';
import type { PlannedCluster } from './question';

/** The chips for all that the files of a cluster leave open, in the order in which they are best answered. */
export function chipsOf(planned: PlannedCluster, language: Language): Chip[] {
  return allQuestions(planned, {}).flatMap(({ id, title, isOpen, chip }) =>
    isOpen && chip !== undefined
      ? {
          key: id,
          label: translate(chip.label, language),
          question: translate(title, language),
          settles: [id, ...(chip.settles ?? [])],
          topics: chip.topics,
        }
      : [],
  );
}

/** The chips of one answer, the most telling first. */
export interface RankedChips {
  /** The verdict is unknown for lack of them. */
  readonly needed: readonly Chip[];
  /** They could turn a condition round. */
  readonly turning: readonly Chip[];
  /** They move only the figures. */
  readonly others: readonly Chip[];
}

/** `measured` are the keys that would narrow the answer's ranges, the best first. */
export function rankChips(
  chips: readonly Chip[],
  conditions: readonly Condition[],
  topics: readonly ChipTopic[],
  measured: readonly string[] = [],
): RankedChips {
  const left = new Set(chips);
  const take = (isWanted: (chip: Chip) => boolean) =>
    [...left].filter((chip) => isWanted(chip) && left.delete(chip));
  const settling = (sources: readonly string[]) =>
    take(({ settles }) => settles.some((source) => sources.includes(source)));
  const open = conditions.filter(({ status }) => status === 'unknown');
  return {
    needed: settling(open.flatMap(({ rests }) => rests)),
    turning: settling(conditions.flatMap(({ rests }) => rests)),
    others: [
      ...measured.flatMap((key) => settling([key])),
      ...take((chip) => chip.topics.some((topic) => topics.includes(topic))),
    ],
  };
}
