import { strict as assert } from 'node:assert';
import { topologyText } from '../report/fixture';
import { LanguageClient } from './language-client';

const hidden = '\u001b[35m\u0007\u009b2J\u202e\u2066\u200f\u2028\u200b\u{e0041}';
const quoted = JSON.stringify(`EVIL${hidden}`);
const unseen = /(?![\n\t])[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/u;

const topology = topologyText(3, 2)
  .replaceAll('zone: "z3"', `zone: ${quoted}`)
  .replace('    config:\n', `    config:\n      ${quoted}: ${quoted}\n`)
  .replace('pd_servers:\n  - host: 10.0.1.1\n', `pd_servers:\n  - host: 10.0.1.1\n    name: ${quoted}\n`);
const manifest = `apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata: { name: ${quoted}, namespace: ${quoted} }
spec: { version: ${quoted}, pd: { replicas: 1 }, tikv: { replicas: 3, ${quoted}: 1 }, tidb: { replicas: 2 } }
`;

/** What programs read and nobody looks at: it must be exact. */
const exact = new Set(['uri', 'href', 'data', 'arguments', 'edit', 'textEdit', 'textEditText', 'filterText']);

/** Every string of an answer that a person may see, with the way to it. */
function shown(answer: unknown, way = ''): string[] {
  if (typeof answer === 'string') return [`${way}: ${answer}`];
  if (typeof answer !== 'object' || answer === null) return [];
  return Object.entries(answer).flatMap(([key, value]) =>
    exact.has(key) ? [] : shown(value, `${way}/${key}`),
  );
}

const start = { line: 0, character: 0 };
const whole = { start, end: { line: 9999, character: 0 } };

describe('language server: hidden characters in the names of a file', () => {
  for (const [what, text] of Object.entries({ topology, manifest })) {
    it(`is only shown in answers about a ${what}`, async () => {
      const client = await LanguageClient.ready();
      const uri = client.open(text, `${what}.yaml`);
      const answers: unknown[] = [await client.diagnostics(uri)];
      for (const [method, more] of [
        ['textDocument/documentSymbol', {}],
        ['textDocument/codeLens', {}],
        ['textDocument/codeAction', { range: whole, context: { diagnostics: [] } }],
        ['textDocument/documentLink', {}],
      ] as const)
        answers.push(await client.ask(method, uri, more));
      const lenses = answers[2] as object[];
      for (const lens of lenses) answers.push(await client.request('codeLens/resolve', lens));
      answers.push(await client.request('workspace/symbol', { query: '' }));
      const { domains } = await client.request<{ domains: { path: string }[] }>('regionwise/domains', {
        uri,
      });
      answers.push(await client.request('regionwise/report', { uri }));
      for (const { path } of domains.filter(({ path }) => path.includes('EVIL')).slice(0, 1))
        answers.push(await client.request('regionwise/simulate', { uri, fail: path }));
      answers.push(await client.request('regionwise/simulate', { uri, operation: 'maintenance' }));
      for (const [line, said] of text.split('\n').entries()) {
        for (const character of [said.search(/\S/), said.indexOf('EVIL'), said.length]) {
          if (character < 0) continue;
          const at = { position: { line, character } };
          answers.push(await client.ask('textDocument/hover', uri, at));
          if (said.includes('EVIL') || said.includes('zone'))
            answers.push(await client.ask('textDocument/completion', uri, at));
        }
      }
      answers.push(client.status, client.logged);
      const strings = shown(answers);
      assert.ok(strings.some((string) => string.includes('EVIL')));
      assert.deepEqual([...new Set(strings.filter((string) => unseen.test(string)))], []);
      await client.stop();
    });
  }
});
