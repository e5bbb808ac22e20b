import { strict as assert } from 'node:assert';
import { applyEdits } from '#core/base/text/edit/edit';
import { analyse } from '#core/check/analyse';

const label = (value: string) =>
  `tikv_servers:\n  - host: a\n    config:\n      server.labels: { host: ${value} }\n`;
const policy = (created: string, used: string) =>
  `CREATE PLACEMENT POLICY ${created} FOLLOWERS=2;\nALTER TABLE t PLACEMENT POLICY=${used};`;

describe('a fix respects tags and backticks', () => {
  const rows = [
    ['a.yaml', label('!!int 32'), label('"32"')],
    ['a.yaml', label('!!int "32"'), label('"32"')],
    ['a.yaml', label('!!float &a 1.5'), label('&a "1.5"')],
    ['a.sql', policy('`east-1`', '`eest-1`'), policy('`east-1`', '`east-1`')],
    ['a.sql', policy('`primary`', 'primery'), policy('`primary`', '`primary`')],
    ['a.sql', policy('eastern', '`eastrn`'), policy('eastern', 'eastern')],
  ] as const;
  for (const [path, text, expected] of rows)
    it(text, () => {
      const findings = analyse([{ path, text }], { language: 'en' }).byFile.get(path);
      const finding = findings?.find(({ code }) => /value-not-string|unknown-policy/.test(code));
      assert.equal(applyEdits(text, finding?.fixes[0]?.edits ?? []), expected);
    });
});
