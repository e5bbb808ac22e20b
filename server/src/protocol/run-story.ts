/** Defines how the file alone tells a simulation: in the status bar, in the lenses, and in hints after its lines. */

import type { OutcomeLine } from './outcome-line';
import type { RunCaption } from './run-caption';

export interface RunStory {
  /** The colour of the verdict. Guessed zones leave its mark unknown, but a trouble that they show keeps its colour. */
  readonly status: RunCaption['status'];
  /** The whole headline, with its mark. */
  readonly headline: string;
  /** One line for a status bar: `✓ Simulated: z2 is down · 18 s of downtime · no data lost`. */
  readonly statusLine: string;
  /** The same in fewer words, for the first lens. */
  readonly lens: string;
  /** The hints that stand at every step: the verdict, and a guess. */
  readonly hints: readonly OutcomeLine[];
  /** One entry for each of `stepLines`, or none if the lenses do not follow the steps. */
  readonly steps: readonly StoryStep[];
  /** True if `lines` stand at every step, except on the lines that the step has. */
  readonly keepsLines?: true;
}

export interface StoryStep {
  /** When the step is, such as `8.8 h later`. */
  readonly title: string;
  /** What happens in it. */
  readonly tooltip: string;
  readonly sections: readonly SectionLenses[];
}

/** The lenses that replace the ordinary ones of a section, which reaches from `line` to `lastLine`. */
export interface SectionLenses extends Pick<OutcomeLine, 'uri' | 'line'> {
  readonly lastLine: number;
  readonly titles: readonly string[];
}

/** The parts of a simulation's answer that the files show. */
export interface ToldRun {
  readonly lines?: readonly OutcomeLine[];
  readonly stepLines?: readonly (readonly OutcomeLine[])[];
  readonly story?: RunStory;
}

/** Returns all hints of a step, or without `step` those of the end. */
export function hintsAt({ lines = [], stepLines, story }: ToldRun, step?: number): OutcomeLine[] {
  const own = (step === undefined ? undefined : stepLines?.[step]) ?? lines;
  const keyOf = ({ uri, line }: OutcomeLine) => `${line} ${uri}`;
  const taken = new Set(own.map(keyOf));
  const kept = story?.keepsLines ? lines.filter((one) => !taken.has(keyOf(one))) : [];
  return [...(story?.hints ?? []), ...own, ...kept];
}
