import { sanitizeLine } from '#core/base';
import { derivationLines } from '#core/engines';
import type { Figure } from '#core/model';
import type { PrintOptions } from './check-text';

/**
 * Formats how each figure of the `size` command is calculated, for `size --explain`. A figure is a named number, such
 * as `storage.provisioned`.
 */
export function derivationText(figures: readonly Figure[], { style, language }: PrintOptions): string {
  const paragraphs = figures.map(({ name, scope, derivation, family }) => {
    const lines = derivationLines(derivation, language, family).map((line) => `  ${sanitizeLine(line)}`);
    return [style.strong(`${name} · ${scope}`), ...lines].join('\n');
  });
  return `${paragraphs.join('\n\n')}\n`;
}
