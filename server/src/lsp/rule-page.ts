import { documented } from '#core/rules';
import type { Client } from './client';

const codes = new Set(documented.map(({ code }) => code));

/** Returns the address of a code's page in the client, if the client shows such pages and the code has one. */
export function rulePage(code: string, { rulePages }: Pick<Client, 'rulePages'>): string | undefined {
  return rulePages === undefined || !codes.has(code) ? undefined : `${rulePages}${code}.md`;
}
