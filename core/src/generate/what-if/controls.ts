/** Renders the controls of *What if* for a cluster, with their texts. A step is a value that the user can choose. */

import { headroomOf } from '../../answers/size/headroom';
import { type Language, type Message, message, render, tr, translate } from '../../base/messages/message';
import { describeCluster } from '../../model/description/describe';
import type { Proposal } from '../../workspace/proposal/proposal';
import { type WhatIfKey, whatIfKeys } from './control-definition';
import { controlFor } from './control-for';

const unknownText = tr('unknown');
const limitText = tr('The nodes take up to {most}');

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
  /** The value as shown after the edits of a proposal, if they change it. */
  readonly editedText?: string;
  /** The steps in ascending order, including the present value. Empty if the value cannot be changed. */
  readonly steps: readonly WhatIfStep[];
  /** The index in `steps` of the present value, or else of a typical value to start from. */
  readonly start: number;
  /**
   * A marker on the slider for the most data or QPS that the present nodes can carry. `at` is its position, from 0 to
   * 1, and `text` is its label. Absent if the limit is outside the slider's range.
   */
  readonly limit?: { readonly at: number; readonly text: string };
  /** The reason why the value cannot be changed here. */
  readonly refusal?: string;
}

/** Returns one control for each value that the cluster has. `replicasRefusal` is that of the edit `replicas N`. */
export function controlsOf(
  proposal: Proposal,
  language: Language,
  replicasRefusal?: Message,
): WhatIfControl[] {
  const headroom = () => headroomOf(describeCluster(proposal.cluster, proposal.plan));
  const controls = whatIfKeys
    .flatMap((key) => controlFor(proposal, key) ?? [])
    .map((control) =>
      control.key === 'replicas' ? { ...control, refusal: control.refusal ?? replicasRefusal } : control,
    );
  return controls.map(({ key, label, present, presentText, defaultValue, print, refusal, ...control }) => {
    const presentLabel = render(
      presentText ?? (present === undefined ? message(unknownText) : print(present)),
      language,
    );
    const steps = (refusal === undefined ? control.steps() : [])
      .map((value) => ({ value, text: render(print(value), language) }))
      // Drop a step that has the same text as the present value, because choosing it would be an invisible edit.
      // Then add the present value itself.
      .filter(({ text }) => present === undefined || text !== render(print(present), language))
      .concat(present === undefined || refusal !== undefined ? [] : { value: present, text: presentLabel })
      .sort((a, b) => a.value - b.value);
    const start = steps.findIndex(({ value }) => value >= (present ?? defaultValue ?? 0));
    const maxCarried = key === 'data' || key === 'qps' ? headroom()[key]?.most.mid : undefined;
    const limitPosition = maxCarried === undefined ? undefined : positionOf(maxCarried, steps);
    const { printRoughly = (value) => print(Number(value.toPrecision(2))) } = control;
    return {
      key,
      label: translate(label, language),
      present: present ?? null,
      presentText: presentLabel,
      steps,
      start: Math.max(0, start),
      ...(limitPosition !== undefined && {
        limit: {
          at: limitPosition,
          text: render(message(limitText, { most: printRoughly(maxCarried ?? 0) }), language),
        },
      }),
      ...(refusal && { refusal: render(refusal, language) }),
    };
  });
}

/** Returns the position of a value on a slider with these steps, from 0 to 1, or undefined if it is outside them. */
function positionOf(value: number, steps: readonly WhatIfStep[]): number | undefined {
  const aboveIndex = steps.findIndex((step) => step.value >= value);
  const [below, above] = [steps[aboveIndex - 1], steps[aboveIndex]];
  if (below === undefined || above === undefined) return undefined;
  return (aboveIndex - (above.value - value) / (above.value - below.value)) / (steps.length - 1);
}
