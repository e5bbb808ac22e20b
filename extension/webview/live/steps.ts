/** Computes the position of a *What if* control among its steps, which are the values that it offers. */
import type { Control, ControlStep } from '../../../server/src/protocol/what-if';

/** The values that the user has changed, by control name. */
export type ChosenSteps = Readonly<Record<string, ControlStep>>;

export interface ControlPosition {
  /**
   * The control's steps. They always include the chosen value, even if the control no longer offers it after an edit of
   * the files.
   */
  readonly steps: readonly ControlStep[];
  /** The index of the current step. */
  readonly currentIndex: number;
  /** False if neither the files nor the user give a value. The current step is then the control's starting step. */
  readonly isSet: boolean;
  /**
   * The old value in the label “old → new”. It is the value in the files, without its unit if the chosen value has
   * the same unit.
   */
  readonly oldValueText: string;
}

export function controlPosition(
  { name, steps, start, present, shown }: Control,
  chosen: ChosenSteps,
): ControlPosition {
  const step = chosen[name];
  // `present` is the value in the files, or null if they have none or several. `shown` is its display text.
  if (step === undefined) return { steps, currentIndex: start, isSet: present !== null, oldValueText: shown };
  const lowerSteps = steps.filter(({ value }) => value < step.value);
  const unit = /\d( \D+)$/.exec(step.text)?.[1];
  return {
    steps: [...lowerSteps, step, ...steps.filter(({ value }) => value > step.value)],
    currentIndex: lowerSteps.length,
    isSet: true,
    oldValueText:
      unit !== undefined && shown.endsWith(unit) && /^[\d.,]+$/.test(shown.slice(0, -unit.length))
        ? shown.slice(0, -unit.length)
        : shown,
  };
}

/**
 * Returns the choices after a control has moved to `stepIndex`. Moving back to the value in the files removes its
 * choice.
 */
export function choose(control: Control, chosen: ChosenSteps, stepIndex: number): ChosenSteps {
  const step = controlPosition(control, chosen).steps[stepIndex];
  if (step === undefined) return chosen;
  const { [control.name]: _, ...others } = chosen;
  return isValueInFiles(control, step) ? others : { ...others, [control.name]: step };
}

/** Returns the choices after a control has moved by some steps. Without a value, it takes its starting step instead. */
export function moved(control: Control, chosen: ChosenSteps, steps: number): ChosenSteps {
  const { currentIndex, isSet } = controlPosition(control, chosen);
  return choose(control, chosen, isSet ? currentIndex + steps : currentIndex);
}

/** Returns true if a step is the value in the files. The texts are compared too, because the files store a rounded value. */
export function isValueInFiles({ present, presentText }: Control, { value, text }: ControlStep): boolean {
  return value === present || text === presentText;
}
