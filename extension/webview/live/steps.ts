/** This module computes the position of a *What if* control among its steps. */
import type { Control, ControlStep } from '../../../server/src/protocol/what-if';

/** The values that the user has changed, by control name. */
export type Chosen = Readonly<Record<string, ControlStep>>;

export interface ControlPosition {
  /** The control's steps, plus the chosen value if an edit of the files has removed it from them. */
  readonly steps: readonly ControlStep[];
  readonly at: number;
  /** False if neither the files nor the user give a value. `at` is then the starting step. */
  readonly isSet: boolean;
  /** The text before the arrow: the value in the files, without its unit if the chosen value has the same unit. */
  readonly before: string;
}

export function controlPosition(
  { name, steps, start, present, shown }: Control,
  chosen: Chosen,
): ControlPosition {
  const step = chosen[name];
  if (step === undefined) return { steps, at: start, isSet: present !== null, before: shown };
  const lower = steps.filter(({ value }) => value < step.value);
  const unit = /\d( \D+)$/.exec(step.text)?.[1];
  return {
    steps: [...lower, step, ...steps.filter(({ value }) => value > step.value)],
    at: lower.length,
    isSet: true,
    before:
      unit !== undefined && shown.endsWith(unit) && /^[\d.,]+$/.test(shown.slice(0, -unit.length))
        ? shown.slice(0, -unit.length)
        : shown,
  };
}

/** Returns the choices after a control has moved to step `at`. Moving back to the value in the files removes its choice. */
export function choose(control: Control, chosen: Chosen, at: number): Chosen {
  const step = controlPosition(control, chosen).steps[at];
  if (step === undefined) return chosen;
  const { [control.name]: _, ...others } = chosen;
  return isPresent(control, step) ? others : { ...others, [control.name]: step };
}

/** Returns true if a step is the value in the files. The texts are compared too, because the files store a rounded value. */
export function isPresent({ present, presentText }: Control, { value, text }: ControlStep): boolean {
  return value === present || text === presentText;
}
