/** Where a control of *What if* stands among its steps. */
import type { Control, ControlStep } from '../../../server/src/protocol/what-if';

/** The values that the reader has changed, by the names of their controls. */
export type Chosen = Readonly<Record<string, ControlStep>>;

export interface Standing {
  /** Those of the files. An edit may have changed them, so the chosen one is added where they lack it. */
  readonly steps: readonly ControlStep[];
  readonly at: number;
  /** False while neither the files nor the reader give a value. `at` is then where to begin. */
  readonly isSet: boolean;
  /** What stands before the arrow: the value of the files, without a unit that the chosen one repeats. */
  readonly before: string;
}

export function standing({ name, steps, start, present, shown }: Control, chosen: Chosen): Standing {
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

/** The choices after a control has moved to the step with that index. Back at the value of the files, it has none. */
export function choose(control: Control, chosen: Chosen, at: number): Chosen {
  const step = standing(control, chosen).steps[at];
  if (step === undefined) return chosen;
  const { [control.name]: _, ...others } = chosen;
  return isPresent(control, step) ? others : { ...others, [control.name]: step };
}

/** The files hold a value as text, so they may give it back a little rounded. */
export function isPresent({ present, presentText }: Control, { value, text }: ControlStep): boolean {
  return value === present || text === presentText;
}
