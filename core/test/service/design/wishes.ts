/** Plans for the tests of `design`, and ways to ask. */

import { strict as assert } from 'node:assert';
import { render } from '#core/base/messages/message';
import { toEnd } from '#core/base/steps/steps';
import { designing } from '#core/service/design/design';
import type { DesignOptions } from '#core/service/design/wish';

export type Options = Omit<DesignOptions, 'language'>;

export const catalogue = `catalogue:
  - { name: tiny, cpu: 8, memory: 16 GiB, disk: 100 GB, price: 200 USD/month, for: [pd] }
  - { name: front, cpu: 16, memory: 48 GiB, price: 400 USD/month, for: [tidb] }
  - { name: store, cpu: 16, memory: 64 GiB, disk: 1500 GB, price: 1000 USD/month, for: [tikv] }
`;

export function ask(text: string, options: Options = {}) {
  return toEnd(designing({ path: 'shop.plan.yaml', text }, { language: 'en', ...options }));
}

/** `files` are those of the cheapest design. */
export function designed(text: string, options: Options = {}) {
  const answer = ask(text, options);
  if (!answer.ok) assert.fail(render(answer.problem, 'en'));
  const { result, files } = answer.result;
  return { result, files: files[0] ?? [], allFiles: files };
}
