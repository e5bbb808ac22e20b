/** Renders the controls of *What if* for a cluster, with their steps and texts. */

import { headroomOf } from '../../answers/size/headroom';
import { type Language, message, render, tr, translate } from '../../base/messages/message';
import { describeCluster } from '../../model/description/describe';
import { type WhatIfKey, whatIfKeys } from './control-definition';
import { controlFor } from './control-for';
import type { Draft } from './draft';

const unknown = tr('unknown');
const takes = tr('The nodes take up to {most}');

export interface WhatIfStep {
  readonly value: number;
  /** The value as shown, such as `3 TB`, `30 % a year` or `12`. */
  readonly text: string;
}

/** A control as a client shows it: a slider, or a pair of − and + buttons. */
export interface WhatIfControl {
  readonly key: WhatIfKey;
  readonly label: string;
  /** The present value. Null if no file gives it, or if the nodes differ. */
  readonly present: number | null;
  /** The present value as shown, such as `3 TB`, `2 TB–4 TB` or `unknown`. */
  readonly presentText: string;
  /** The steps in ascending order, including the present value. Empty if there is a refusal. */
  readonly steps: readonly WhatIfStep[];
  /** The index of the present value, or else of a usual value to start from. */
  readonly start: number;
  /**
   * The most that the present nodes can carry: its position among `steps`, from 0 to 1, and a sentence. Absent if it
   * is outside the steps.
   */
  readonly limit?: { readonly at: number; readonly text: string };
  /** The reason why the value cannot be changed here. */
  readonly refusal?: string;
}

/** Returns one control for each value that the cluster has. */
export function controlsOf(draft: Draft, language: Language): WhatIfControl[] {
  const headroom = () => headroomOf(describeCluster(draft.cluster, draft.plan));
  const controls = whatIfKeys.flatMap((key) => controlFor(draft, key) ?? []);
  return controls.map(({ key, label, present, presentText, usual, print, refusal, ...control }) => {
    const shown = render(
      presentText ?? (present === undefined ? message(unknown) : print(present)),
      language,
    );
    const steps = (refusal === undefined ? control.steps() : [])
      .map((value) => ({ value, text: render(print(value), language) }))
      // A step with the same text as the present value would be an invisible edit.
      .filter(({ text }) => present === undefined || text !== render(print(present), language))
      .concat(present === undefined || refusal !== undefined ? [] : { value: present, text: shown })
      .sort((a, b) => a.value - b.value);
    const start = steps.findIndex(({ value }) => value >= (present ?? usual ?? 0));
    const most = key === 'data' || key === 'qps' ? headroom()[key]?.most.mid : undefined;
    const at = most === undefined ? undefined : positionOf(most, steps);
    const rounded = Number(most?.toPrecision(2));
    return {
      key,
      label: translate(label, language),
      present: present ?? null,
      presentText: shown,
      steps,
      start: Math.max(0, start),
      ...(at !== undefined && {
        limit: { at, text: render(message(takes, { most: print(rounded) }), language) },
      }),
      ...(refusal && { refusal: render(refusal, language) }),
    };
  });
}

/** Returns the position of a value on a slider with these steps, from 0 to 1, or undefined if it is outside them. */
function positionOf(value: number, steps: readonly WhatIfStep[]): number | undefined {
  const next = steps.findIndex((step) => step.value >= value);
  const [below, above] = [steps[next - 1], steps[next]];
  if (below === undefined || above === undefined) return undefined;
  return (next - (above.value - value) / (above.value - below.value)) / (steps.length - 1);
}
