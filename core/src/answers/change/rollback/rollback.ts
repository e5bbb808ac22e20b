/**
 * Plans the rollback of a change. A user may start to roll back after any step, so the undo of each step is tried in
 * every state in which the user can reach it.
 */

import { type Message, message } from '../../../base/messages/message';
import type { ActionResult, ClusterState } from '../../actions/action';
import type { Checker } from '../judge/files';
import type { Runbook, StepRollback, WrittenStep } from '../runbook';
import { unrestoredNames } from './left-over';
import { rollbackJudge, type StepBack } from './refusals';

/**
 * Returns one rollback for each step, working from the last step to the first. An undo usually restores the exact state
 * before its step. If it cannot, it leaves a *diverged* state, one that the forward change never passes through. The
 * undos of the earlier steps must then be tried from that state too.
 */
export function planRollback(runbook: Runbook, checker: Checker): StepRollback[] {
  const { start, states, steps } = runbook;
  const judge = rollbackJudge(runbook, checker);
  const planned: StepRollback[] = [];
  let divergedStates: ClusterState[] = [];
  for (const [index, step] of [...steps.entries()].reverse()) {
    const [before, after] = [states[index - 1] ?? start, states[index] ?? start];
    const attempts = [after, ...divergedStates].map((from) => undoStep(step, from, before, judge));
    const [refusal] = attempts.flatMap((attempt) => ('refusal' in attempt ? [attempt.refusal] : []));
    const reached = attempts.flatMap((attempt) => ('state' in attempt ? [attempt] : []));
    const noWayBackReasons = refusal === undefined ? reasonsForNoWayBack(step) : [refusal];
    // A step that `destroys` something already warns the user, so its unrestored values are not listed again.
    const declaresLosses = step.destroys.length > 0;
    divergedStates =
      noWayBackReasons.length > 0
        ? []
        : reached.filter(({ unrestored }) => unrestored.length > 0).map(({ state }) => state);
    planned.unshift(
      refusal === undefined
        ? {
            actions: step.rollback,
            unrestored: declaresLosses ? [] : (reached[0]?.unrestored ?? []),
            noWayBackReasons,
          }
        : { actions: [], refusal, unrestored: [], noWayBackReasons },
    );
  }
  return planned;
}

/**
 * Returns the reasons why a finished step cannot be rolled back: the step is final, it loses something for good, or one
 * of its undo actions works only while the step runs.
 */
function reasonsForNoWayBack({ kind, args, lost, rollback }: WrittenStep): Message[] {
  if (kind.isFinal && lost.length === 0) return [message(kind.undo, args)];
  return [...lost, ...rollback.flatMap(({ expires }) => expires ?? [])];
}

/** Either the state after an undo, with the names of the unrestored values, or the reason why the undo is refused. */
type UndoResult =
  { readonly state: ClusterState; readonly unrestored: string[] } | { readonly refusal: Message };

/** Applies a step's undo actions to the state `from`, and compares the result with `old`, the state before the step. */
function undoStep(
  step: WrittenStep,
  from: ClusterState,
  old: ClusterState,
  judge: (back: StepBack) => Message | undefined,
): UndoResult {
  const applied = step.rollback.reduce<ActionResult>(
    (last, action) => ('state' in last ? action.apply(last.state) : last),
    { state: from },
  );
  if ('refusal' in applied) return applied;
  const unrestored = unrestoredNames(applied.state, old);
  const state = unrestored.length === 0 ? old : applied.state;
  const refusal = step.rollback.length === 0 ? undefined : judge({ step, from, to: state, old });
  return refusal === undefined ? { state, unrestored } : { refusal };
}
