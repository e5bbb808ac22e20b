/**
 * Passes a percentage to the style sheet. The page's security policy forbids inline styles, so an attribute has two
 * digits, and each digit has a rule.
 */

/** Returns the value of such an attribute. */
export function levelOf(percent: number): string {
  return String(Math.min(99, percent)).padStart(2, '0');
}

/** Returns the rules that turn the attribute `data-NAME` into the variable `--NAME`. */
export function levelRules(name: string): string {
  const digits = Array.from(
    { length: 10 },
    (_, digit) =>
      `[data-${name}^="${digit}"]{--${name}-tens:${digit}0%}[data-${name}$="${digit}"]{--${name}-ones:${digit}%}`,
  );
  return `[data-${name}]{--${name}:calc(var(--${name}-tens) + var(--${name}-ones))}${digits.join('')}`;
}
