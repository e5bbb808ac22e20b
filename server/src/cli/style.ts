import type { Severity } from '#core/base';
import type { OutcomeStatus } from '#core/model';
import type { Terminal } from './terminal';
import { painter } from './text/colour';

/** Wraps a text in the terminal codes of a colour or a font weight. */
type Paint = (text: string) => string;

/** The colours of the output. They show severity, and distinguish the answer from its surroundings. */
export interface Style {
  readonly severity: Readonly<Record<Severity, Paint>>;
  readonly good: Paint;
  readonly bad: Paint;
  readonly warning: Paint;
  /** Returns the colour of a status. Without a status, the text is unchanged. */
  readonly status: (status: OutcomeStatus | undefined) => Paint;
  readonly strong: Paint;
  readonly faint: Paint;
}

export type ColorChoice = 'auto' | 'always' | 'never';

/** Returns the style for the value of `--color`. Without colour, every function returns its text unchanged. */
export function createStyle(choice: ColorChoice, terminal: Terminal): Style {
  // The numbers are the terminal's codes that turn an attribute on and off.
  const paint = shouldUseColour(choice, terminal) ? painter : () => (text: string) => text;
  const [bold, dim] = [paint(1, 22), paint(2, 22)];
  const [red, green, yellow, cyan] = [paint(31, 39), paint(32, 39), paint(33, 39), paint(36, 39)];
  return {
    severity: {
      error: (text) => bold(red(text)),
      warning: (text) => bold(yellow(text)),
      information: cyan,
      hint: dim,
    },
    good: green,
    bad: red,
    warning: yellow,
    status: (status) =>
      status ? { ok: green, warning: yellow, failed: red, unknown: yellow }[status] : String,
    strong: bold,
    faint: dim,
  };
}

/** Returns true if the output should be coloured. As no-color.org specifies, `NO_COLOR` counts only if it is not empty. */
function shouldUseColour(choice: ColorChoice, { env, interactive }: Terminal): boolean {
  if (choice !== 'auto') return choice === 'always';
  return interactive && !env.NO_COLOR && env.TERM !== 'dumb';
}
