import { strict as assert } from 'node:assert';
import { render } from '#core/base';
import { flagEntries } from '#core/generate/plan/flags';
import { settingAdvice } from '../../../src/cli/workload-flags';

describe('the --set that an unknown flag is answered with', () => {
  const flags =
    'cpu cores memory ram disk reads writes connections rows zones budget latency p99 rto tps qps growth survive';
  for (const command of ['size', 'design'])
    for (const flag of flags.split(' '))
      it(`is accepted: ${command} --${flag}`, () => {
        const advice = render(settingAdvice(command, `--${flag}`) ?? '', 'en');
        const [, setting = ''] = /--set '?([^']+)'?$/.exec(advice) ?? [];
        const entries = flagEntries({ set: [setting] });
        assert.equal(
          entries.ok
            ? entries.result.filter(({ yaml }) => yaml !== '').length
            : render(entries.problem, 'en'),
          1,
        );
      });
});
