/** Plans for the tests of `design`, and ways to ask. */

import { strict as assert } from 'node:assert';
import { cached } from '#core/base/collections/maps';
import { render } from '#core/base/messages/message';
import { toEnd } from '#core/base/steps';
import { designing } from '#core/generate/design/design';
import type { DesignRequest } from '#core/generate/design/wish';
import type { DesignResult } from '#core/model/results/design-result';
import { composeScreen } from '#core/present/screen';
import { designSummary } from '#core/present/summaries/design';

export type Options = Omit<DesignRequest, 'language'>;

export const catalogue = `catalogue:
  - { name: tiny, cpu: 8, memory: 16 GiB, disk: 100 GB, price: 200 USD/month, for: [pd] }
  - { name: front, cpu: 16, memory: 48 GiB, price: 400 USD/month, for: [tidb] }
  - { name: store, cpu: 16, memory: 64 GiB, disk: 1500 GB, price: 1000 USD/month, for: [tikv] }
`;

export function ask(text: string, options: Options = {}) {
  return toEnd(designing({ path: 'shop.plan.yaml', text }, { language: 'en', ...options }));
}

const answers = new Map<string, ReturnType<typeof ask>>();

/** Only the cheapest design, unless the options say otherwise. Tests that ask the same share one search. */
export function designed(text: string, options: Options = {}) {
  const answer = cached(answers, JSON.stringify([text, options]), () =>
    ask(text, { onlyCheapest: true, ...options }),
  );
  if (!answer.ok) assert.fail(render(answer.problem, 'en'));
  const { result, files } = answer.result;
  return { result, files: files[0] ?? [] };
}

/** Returns the first screen of an answer, or what `--all` shows, with its statements in one list. */
export function screenOf(result: DesignResult, extent: 'first' | 'all' = 'first', output?: string) {
  const screen = composeScreen(designSummary(result, { language: 'en', input: [], output }), 'en', extent);
  const lines = [...screen.reason, ...screen.why, ...screen.todo, ...screen.also, ...screen.assumed];
  const items = screen.sections.flatMap((section) => section.items ?? []);
  return { ...screen, lines, text: [...lines.map(({ text }) => text), ...items].join('\n') };
}
