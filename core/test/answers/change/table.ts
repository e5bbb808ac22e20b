/** Tables of changes to one small TiUP cluster. */

import { strict as assert } from 'node:assert';
import { zoned } from '../../cluster-of';
import { type Files, linesOf, runbookOf } from './written';

/** What a plan has, in this order, and what it has nowhere. */
type Row = readonly [
  name: string,
  today: Files,
  wanted: Files,
  has: readonly string[],
  lacks?: readonly string[],
];

export function table(title: string, rows: readonly Row[]): void {
  describe(title, () => {
    for (const [name, today, wanted, has, lacks = []] of rows)
      it(name, () => {
        const text = linesOf(runbookOf(today, wanted)).join('\n');
        let from = 0;
        for (const part of has) {
          from = text.indexOf(part, from);
          assert.ok(from >= 0, `“${part}” is missing or too early in:\n${text}`);
          from += part.length;
        }
        for (const part of lacks) assert.ok(!text.includes(part), `“${part}” is in:\n${text}`);
      });
  });
}

const at = (version: string, text: string) => `# regionwise: version=${version}\n${text}`;
/** Three zones with two stores each, and these settings of PD. */
export const cluster = (pd: Readonly<Record<string, string | number>> = {}, hosts = 2) =>
  at('v8.5.1', zoned(3, hosts, pd));
export const base = cluster();
export const configured = (line: string, text = base) =>
  text.replace('pd_servers:', `  ${line}\npd_servers:`);
export const adding = (section: string, server: string, text = base) =>
  text.includes(`${section}:`)
    ? text.replace(`${section}:\n`, `${section}:\n  - ${server}\n`)
    : `${text}${section}:\n  - ${server}\n`;
export const beside = (files: Readonly<Record<string, string>>, text = base) => ({
  'topology.yaml': text,
  ...files,
});
export const ruled = (rules: object, text = base) => beside({ 'rules.json': JSON.stringify(rules) }, text);
export const withDisk = base.replaceAll('{ zone:', '{ disk: ssd, zone:');
