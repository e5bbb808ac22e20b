/** The values that *What if* offers for a cluster, in words. */

import { type Language, message, render, tr, translate } from '../../base/messages/message';
import type { Draft } from './draft';
import { type WhatIfKey, whatIfKeys } from './knob';
import { knobOf } from './knobs';

const unknown = tr('unknown');

export interface WhatIfStep {
  readonly value: number;
  /** `3 TB`, `30 % a year`, `12`. */
  readonly text: string;
}

/** A slider, or a pair of − and +. */
export interface WhatIfControl {
  readonly key: WhatIfKey;
  readonly label: string;
  /** Null where no file gives it, or where the nodes differ. */
  readonly present: number | null;
  /** `3 TB`, `2 TB–4 TB`, `unknown`. */
  readonly presentText: string;
  /** Rising, with the present value among them. Empty where there is a refusal. */
  readonly steps: readonly WhatIfStep[];
  /** The index of the present value, or else of a usual one at which to begin. */
  readonly start: number;
  /** Why the value cannot be changed here. */
  readonly refusal?: string;
}

/** One control for each value that the cluster has. */
export function controlsOf(draft: Draft, language: Language): WhatIfControl[] {
  const knobs = whatIfKeys.flatMap((key) => knobOf(draft, key) ?? []);
  return knobs.map(({ key, label, present, presentText, usual, print, refusal, ...knob }) => {
    const shown = render(
      presentText ?? (present === undefined ? message(unknown) : print(present)),
      language,
    );
    const steps = (refusal === undefined ? knob.steps() : [])
      .map((value) => ({ value, text: render(print(value), language) }))
      // A step that reads like the present value would be an edit that nobody sees.
      .filter(({ text }) => present === undefined || text !== render(print(present), language))
      .concat(present === undefined || refusal !== undefined ? [] : { value: present, text: shown })
      .sort((a, b) => a.value - b.value);
    const start = steps.findIndex(({ value }) => value >= (present ?? usual ?? 0));
    return {
      key,
      label: translate(label, language),
      present: present ?? null,
      presentText: shown,
      steps,
      start: Math.max(0, start),
      ...(refusal && { refusal: render(refusal, language) }),
    };
  });
}
