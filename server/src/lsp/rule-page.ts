import { documentedRules } from '#core/rules';
import type { ClientFeatures } from './client';

const documentedCodes = new Set(documentedRules.map(({ code }) => code));

/**
 * Returns the URL of the documentation for a finding's code. Returns undefined if the client ships no such pages, or
 * the code has none.
 */
export function rulePageUrlOf(
  code: string,
  { rulePages: urlPrefix }: Pick<ClientFeatures, 'rulePages'>,
): string | undefined {
  return urlPrefix === undefined || !documentedCodes.has(code) ? undefined : `${urlPrefix}${code}.md`;
}
