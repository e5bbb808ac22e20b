import { strict as assert } from 'node:assert';
import { readdirSync, readFileSync } from 'node:fs';
import { sizeLazily } from '#core/commands/library/size';
import { type SizeResult, size } from '#core/index';
import { sizeSummary } from '#core/present/summaries/size';
import { summaryText } from '#server/cli/output/summary-text';
import { createStyle } from '#server/cli/style';
import type { Terminal } from '#server/cli/terminal';

const style = createStyle('never', { env: {}, interactive: false } as Terminal);
const language = 'en';

describe('the first screen of size', () => {
  const plans = readdirSync('samples', { recursive: true, encoding: 'utf8' }).filter((path) =>
    /^[^/]+\/topology\.plan\.yaml$/.test(path),
  );
  for (const plan of plans)
    it(`is the same with only its own figures, and is previewed before any remedy, for ${plan}`, () => {
      const files = [plan, plan.replace('.plan', '')].map((path) => ({
        path,
        text: readFileSync(`samples/${path}`, 'utf8'),
      }));
      const previews: SizeResult[] = [];
      const answer = size(files, { onStep: (_, preview) => preview && previews.push(preview) });
      assert.ok(answer.ok);
      const whole = answer.result;
      const screenOf = (result: SizeResult) =>
        summaryText(sizeSummary(result, { language }), { style, language, all: false });
      assert.ok(Object.values(Object.getOwnPropertyDescriptors(whole)).every((field) => 'value' in field));
      const lazy = sizeLazily(files, {});
      assert.ok(lazy.ok);
      // Without a workload, what the nodes hold is the answer.
      for (const key of ['figures', 'lasts', ...(whole.holdings ? [] : ['holds'])]) {
        assert.ok(Object.getOwnPropertyDescriptor(lazy.result, key)?.get, `${key} was computed`);
        Object.defineProperty(lazy.result, key, { get: () => assert.fail(`${key} was read`) });
      }
      assert.equal(screenOf(lazy.result), screenOf(whole));
      if (whole.remedies.length > 0)
        assert.deepEqual(
          previews.map(({ outcome, remedies }) => [outcome.status, remedies]),
          [[whole.outcome.status, []]],
        );
    });
});
