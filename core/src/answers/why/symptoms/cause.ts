/** Defines symptoms and their causes, and decides whether the evidence shows a cause. */

import { rememberedPair } from '../../../base/collections/remembered';
import type { Message, Template, Wording } from '../../../base/messages/message';
import { message, tr } from '../../../base/messages/message';
import type { Unrendered } from '../../../base/messages/rendered';
import { takesNoReplicas } from '../../../model/disks/account/limits';
import type { NextStep } from '../../../model/results/next-step';
import type { CauseResult, SymptomName } from '../../../model/results/symptom';
import type { Obstacle } from '../../../model/results/why-result';
import type { Command } from '../../actions/action';
import { pdCommand } from '../../actions/pd-ctl';
import { obstaclesOfWhyObstacle } from '../../diagnosis/advice/obstacle';
import { resumeStep } from '../dump-steps';
import type { Evidence, EvidenceOf } from './evidence';
import { fieldRows, keysOf, type StoreField, type StoreWith } from './fields';

/** What a cause must explain: a store that has less or more than the others. For the whole cluster, it is the worst store. */
export interface Suspect<F extends StoreField = StoreField> {
  readonly store: StoreWith<F>;
  readonly has: 'less' | 'more';
}

export interface Proof {
  /** A sentence with the figure that proves the cause. */
  readonly text: Wording;
  /** The code of the obstacle, or the reason of the stuck Regions, that `text` is about. */
  readonly code?: string;
  /** True if a cause that is usually by design is a mistake here. */
  readonly isHarmful?: true;
  readonly cure?: () => readonly Unrendered<NextStep>[];
}

/** The dumps that causes need, each with the pd-ctl command that prints it. */
const dumps = {
  config: { command: 'config show all', isSeen: ({ dumped }) => dumped?.config !== undefined },
  rules: {
    command: 'config placement-rules show',
    isSeen: ({ described }) => described.dumps.includes('placement-rules') || described.rules === undefined,
  },
  paused: {
    command: 'scheduler show --status paused',
    isSeen: ({ dumped }) => dumped?.pausedSchedulers !== undefined && dumped.schedulerNames?.length !== 0,
  },
} satisfies Record<string, { command: string; isSeen: (evidence: Evidence) => boolean }>;

export interface Symptom<F extends StoreField = StoreField> {
  readonly what: SymptomName;
  readonly has: Suspect['has'];
  /** True if the symptom is about all stores together. `find` then returns the worst of them. */
  readonly isOfCluster?: true;
  readonly isAboutSpace?: true;
  /** The fields without which it cannot be looked for. */
  readonly fields: readonly F[];
  /** Returns the stores that show the symptom. */
  readonly find: (evidence: EvidenceOf<NoInfer<F>>) => readonly StoreWith<never>[];
  /** Returns the symptom's words, in which `name` stands for the store. */
  readonly describe: (
    evidence: EvidenceOf<NoInfer<F>>,
    store: StoreWith<NoInfer<F>>,
    name: string,
  ) => Message;
  /**
   * The headline for several stores. It gets their number as `stores`, and the arguments of `describe`. Those become a
   * range from the store with the lowest `figure` to that with the highest.
   */
  readonly several?: { readonly words: Template; readonly figure: (store: StoreWith<NoInfer<F>>) => number };
  /** The same words without the store, for a hint on its line. They get the arguments of `describe`. */
  readonly unnamed?: Template;
  /** The possible causes, the likeliest first. */
  readonly causes: readonly SymptomCause[];
}

/** Defines a symptom. The compiler lets it read only the fields that it names. */
export function symptomOf<F extends StoreField = never>(symptom: Symptom<F>): Symptom {
  return { ...symptom };
}

/** A store is odd only if it differs by more than this many leaders or Regions. A real PD left gaps of 17 leaders. */
export const leastGap = 20;

/** Returns the proof. Returns `unseen` if the evidence cannot tell, and otherwise a falsy value. */
export type Test<F extends StoreField> = (
  evidence: EvidenceOf<F>,
  suspect: Suspect<F>,
) => Proof | 'unseen' | false | undefined;

export interface SymptomCause<F extends StoreField = StoreField> {
  readonly id: string;
  /** A few words that name it in a list. */
  readonly name: Template;
  /** True for what PD or TiKV does by design. */
  readonly isHarmless?: true;
  /** The dumps without which it cannot be ruled out. */
  readonly needs?: readonly (keyof typeof dumps)[];
  /** The fields of the stores without which it can be neither found nor ruled out. */
  readonly fields: readonly F[];
  readonly prove: Test<NoInfer<F>>;
  /** How to see what no dump shows: a sentence, and then the commands. A string is one of pd-ctl. */
  readonly look?: readonly [Template, ...(string | ((target: ReturnType<Evidence['target']>) => Command))[]];
}

/** Defines a cause. The compiler lets it read only the fields that it names. */
export function causeOf<F extends StoreField = never>(cause: SymptomCause<F>): SymptomCause {
  return { ...cause };
}

const messages = {
  columns: tr(
    'The list of stores lacks {fields}. Ask again with all columns of TIKV_STORE_STATUS, or with the output of this command.',
  ),
  fields: tr('The list of stores lacks {fields}. Ask again with the output of this command.'),
  fetch: tr('Save the output of this command beside the list of stores, and ask again.'),
};

/** Returns true if a further dump would decide on a cause. */
export function lacksDump(cause: SymptomCause, evidence: Evidence): boolean {
  return missingCommands(cause, evidence).length > 0;
}

function missingCommands({ needs = [] }: SymptomCause, evidence: Evidence): string[] {
  return needs.flatMap((name) => (dumps[name].isSeen(evidence) ? [] : dumps[name].command));
}

/** Returns the fields that a cause lacks. Each needs the states, because a store that is not up differs anyway. */
export function lackedFields(
  { fields }: SymptomCause,
  evidence: Evidence,
  store: StoreWith<never>,
): StoreField[] {
  return evidence.lacking(['nodeState', ...fields], store);
}

/** Returns the step that shows these fields. */
export function stepsToShow(evidence: Evidence, fields: readonly StoreField[]): Unrendered<NextStep>[] {
  const template = fields.some((field) => fieldRows[field].isOnlyInPd) ? messages.fields : messages.columns;
  return evidence.step(message(template, { fields: keysOf(fields) }), pdCommand('store'));
}

/** Runs the test of a cause, if the input has its fields. */
export function proofOf(
  cause: SymptomCause,
  evidence: Evidence,
  suspect: Suspect,
): ReturnType<SymptomCause['prove']> {
  return lackedFields(cause, evidence, suspect.store).length > 0 ? 'unseen' : cause.prove(evidence, suspect);
}

/** Returns the steps that show an unseen cause. They are the same for all stores. */
const stepsToSee = rememberedPair((evidence: Evidence, cause: SymptomCause) => {
  const missing = missingCommands(cause, evidence);
  const [title, ...commands] =
    missing.length > 0 ? [messages.fetch, ...missing] : (cause.look ?? [messages.fetch, 'store']);
  return evidence.step(
    message(title),
    ...commands.map((one) => (typeof one === 'string' ? pdCommand(one) : one(evidence.target()))),
  );
});

export function judgeCause(
  cause: SymptomCause,
  evidence: Evidence,
  suspect: Suspect,
): Unrendered<CauseResult> {
  const { id, name, isHarmless: isByDesign = false } = cause;
  const proof = proofOf(cause, evidence, suspect);
  if (typeof proof === 'object') {
    // What PD does by design still harms once it fills a disk.
    const harmless = isByDesign && !proof.isHarmful && !takesNoReplicas(evidence.described, suspect.store);
    return {
      id,
      name: message(name),
      status: 'found',
      ...(proof.code && { code: proof.code }),
      harmless,
      text: proof.text,
      next: proof.cure?.() ?? [],
    };
  }
  const lacked = lackedFields(cause, evidence, suspect.store);
  const needsMore = lacked.length === 0 || cause.look !== undefined || lacksDump(cause, evidence);
  const isUnseen = proof === 'unseen' || lacksDump(cause, evidence);
  return {
    id,
    name: message(name),
    status: isUnseen ? 'unseen' : 'ruled-out',
    harmless: isByDesign,
    text: message(name),
    next: [
      ...(lacked.length > 0 ? stepsToShow(evidence, lacked) : []),
      ...(isUnseen && needsMore ? stepsToSee(evidence, cause) : []),
    ],
  };
}

type Found = Unrendered<Obstacle>;

/** Returns the test for a cause that is one of PD's obstacles. The obstacle has the words and the cure. */
export function byObstacle(matches: (obstacle: Found, suspect: Suspect<never>) => boolean): Test<never> {
  return (evidence, suspect) => {
    const obstacle = evidence.obstacles().find((one) => matches(one, suspect));
    return (
      obstacle && { text: obstacle.sentence, code: obstacle.code, cure: () => cureOf(evidence, obstacle) }
    );
  };
}

const cureOf = rememberedPair(({ described, adviceFor }: EvidenceOf<never>, obstacle: Found) =>
  obstacle.code === 'scheduler-paused'
    ? [resumeStep(described, obstacle.scheduler ?? '')]
    : adviceFor(obstaclesOfWhyObstacle(described, obstacle)),
);

/** The test of a cause that no dump shows. */
export const neverSeen: Test<never> = () => 'unseen';
