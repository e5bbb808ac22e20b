/** Plans the rollback. Each step is undone in every state from which a rollback can reach it. */

import { type Message, message } from '../../../base/messages/message';
import type { Applied, ClusterState } from '../../actions/action';
import type { Checker } from '../judge/files';
import type { Runbook, StepRollback, WrittenStep } from '../runbook';
import { leftOver } from './left-over';
import { rollbackJudge, type StepBack } from './refusals';

/**
 * Returns one rollback for each step. A rollback that reaches a state of the plan continues like the rollback from
 * that state, so most steps are undone once. A rollback that cannot restore something reaches a new state, and the
 * earlier steps are undone from that state too.
 */
export function planRollback(book: Runbook, checker: Checker): StepRollback[] {
  const { start, states, steps } = book;
  const judge = rollbackJudge(book, checker);
  const planned: StepRollback[] = [];
  let newStates: ClusterState[] = [];
  for (const [at, step] of [...steps.entries()].reverse()) {
    const [before, after] = [states[at - 1] ?? start, states[at] ?? start];
    const tried = [after, ...newStates].map((from) => takeBack(step, from, before, judge));
    const [refusal] = tried.flatMap((one) => ('refusal' in one ? [one.refusal] : []));
    const reached = tried.flatMap((one) => ('state' in one ? [one] : []));
    const ends = refusal === undefined ? endsOf(step) : [refusal];
    // No action restores a value that the user sets back from a note, so that value is not listed as kept.
    const isByHand = step.destroys.length > 0;
    newStates =
      ends.length > 0 ? [] : reached.filter(({ left }) => left.length > 0).map(({ state }) => state);
    planned.unshift(
      refusal === undefined
        ? { actions: step.rollback, keeps: isByHand ? [] : (reached[0]?.left ?? []), ends }
        : { actions: [], refusal, keeps: [], ends },
    );
  }
  return planned;
}

function endsOf({ kind, args, lost, rollback }: WrittenStep): Message[] {
  if (kind.isFinal && lost.length === 0) return [message(kind.undo, args)];
  return [...lost, ...rollback.flatMap(({ expires }) => expires ?? [])];
}

type TakenBack = { readonly state: ClusterState; readonly left: string[] } | { readonly refusal: Message };

function takeBack(
  step: WrittenStep,
  from: ClusterState,
  old: ClusterState,
  judge: (back: StepBack) => Message | undefined,
): TakenBack {
  const applied = step.rollback.reduce<Applied>(
    (last, action) => ('state' in last ? action.apply(last.state) : last),
    { state: from },
  );
  if ('refusal' in applied) return applied;
  const left = leftOver(applied.state, old);
  const state = left.length === 0 ? old : applied.state;
  const refusal = step.rollback.length === 0 ? undefined : judge({ step, from, to: state, old });
  return refusal === undefined ? { state, left } : { refusal };
}
