import { sanitizeLine } from '#core/base';
import { derivationLines } from '#core/engines';
import type { Figure } from '#core/model';
import type { Print } from './check-text';

/** Formats the derivation of each figure, line by line. */
export function derivationText(figures: readonly Figure[], { style, language }: Print): string {
  const blocks = figures.map(({ name, scope, derivation, family }) => {
    const lines = derivationLines(derivation, language, family).map((line) => `  ${sanitizeLine(line)}`);
    return [style.strong(`${name} · ${scope}`), ...lines].join('\n');
  });
  return `${blocks.join('\n\n')}\n`;
}
