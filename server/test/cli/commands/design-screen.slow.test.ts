import { strict as assert } from 'node:assert';
import { runInProcess } from '../in-process';

/** Each wish has more notes than fit, and an offer that must be shown to its end. */
const rows = [
  ['--innodb-size 120GB --qps 300 --growth 100MB/day', /`--choose shared`/, 'en', ''],
  ['--innodb-size 100GB --qps 2k --survive zone --catalogue aws', /`--choose shared`/, 'zh-cn', ''],
  [
    '--innodb-size 5TB --qps 30k --survive zone --growth 30%/year --catalogue aws',
    /`--choose fewer-stores`.*stop\s+service/s,
    'en',
    ' @all',
  ],
] as const;

describe('the first screen of design', () => {
  for (const [wish, offer, language, tag] of rows)
    it(`shows the offer, and cuts no note, for ${wish} in ${language}${tag}`, async () => {
      let out = '';
      const onOut = (text: string) => {
        out += text;
      };
      await runInProcess({
        args: `design ${wish} --lang ${language}`.split(' '),
        cwd: process.cwd(),
        env: { LC_ALL: 'C' },
        onOut,
      });
      assert.match(out, offer);
      assert.doesNotMatch(out, /^\S.*…$/m);
      assert.ok(out.trimEnd().split('\n').length <= 40, out);
    });
});
